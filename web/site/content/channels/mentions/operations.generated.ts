// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../../model/operations.generated.ts';

export type ChannelRole = 'BANNED' | 'INVITED' | 'MANAGER' | 'MEMBER' | 'NONE' | 'REQUESTED';

export type SetChannelRoleInput = {
  readonly commandId?: string | null;
  readonly id: string;
  readonly role: ChannelRole;
  readonly user: string;
};

export type ChannelRolesQuery = {
  readonly channel: {
    readonly viewerRole: ChannelRole;
    readonly rolesOf: ReadonlyArray<{
      readonly role: ChannelRole;
      readonly user: { readonly id: string; readonly handle: string; readonly name: string };
    }>;
  } | null;
};
export const channelRolesQuery = (
  "query($id:ID!$users:[String!]!){channel(id:$id){viewerRole rolesOf(users:$users){role user{id handle name}}}}"
) as Operation<ChannelRolesQuery, { readonly id: string; readonly users: ReadonlyArray<string> }>;

export type InviteMentionedMutation = {
  readonly result: {
    readonly channel: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const inviteMentionedMutation = (
  "mutation($input:SetChannelRoleInput!){result:setChannelRole(input:$input){channel{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<InviteMentionedMutation, { readonly input: SetChannelRoleInput }>;
