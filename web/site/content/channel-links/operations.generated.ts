// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type ChannelRole = 'BANNED' | 'INVITED' | 'MANAGER' | 'MEMBER' | 'NONE' | 'REQUESTED';

export type CreateChannelLinkInput = { readonly days?: number; readonly id: string };

export type JoinChannelByLinkInput = { readonly code: string; readonly commandId?: string | null };

export type RevokeChannelLinkInput = { readonly code: string; readonly commandId?: string | null; readonly id: string };

export type ChannelLinksQuery = {
  readonly channel: {
    readonly links: ReadonlyArray<{
      readonly code: string;
      readonly url: string;
      readonly expiresAt: string;
      readonly createdBy: { readonly handle: string } | null;
    }>;
  } | null;
};
export const channelLinksQuery = (
  "query($id:ID!){channel(id:$id){links{code url expiresAt createdBy{handle}}}}"
) as Operation<ChannelLinksQuery, { readonly id: string }>;

export type ChannelLinkQuery = {
  readonly link: {
    readonly channelId: string;
    readonly name: string;
    readonly description: string;
    readonly access: ChannelAccess;
    readonly viewerRole: ChannelRole;
    readonly createdBy: { readonly handle: string; readonly name: string } | null;
  } | null;
};
export const channelLinkQuery = (
  "query($code:String!){link:channelLink(code:$code){channelId name description access viewerRole createdBy{handle name}}}"
) as Operation<ChannelLinkQuery, { readonly code: string }>;

export type CreateChannelLinkMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const createChannelLinkMutation = (
  "mutation($input:CreateChannelLinkInput!){result:createChannelLink(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<CreateChannelLinkMutation, { readonly input: CreateChannelLinkInput }>;

export type RevokeChannelLinkMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const revokeChannelLinkMutation = (
  "mutation($input:RevokeChannelLinkInput!){result:revokeChannelLink(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<RevokeChannelLinkMutation, { readonly input: RevokeChannelLinkInput }>;

export type JoinChannelByLinkMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const joinChannelByLinkMutation = (
  "mutation($input:JoinChannelByLinkInput!){result:joinChannelByLink(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<JoinChannelByLinkMutation, { readonly input: JoinChannelByLinkInput }>;
