// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type ChannelRole = 'BANNED' | 'INVITED' | 'MANAGER' | 'MEMBER' | 'NONE' | 'REQUESTED';

export type CreateChannelLinkInput = {
  readonly allowSignUp?: boolean;
  readonly commandId?: string | null;
  readonly days?: number;
  readonly id: string;
  readonly uses?: number | null;
};

export type JoinChannelByLinkInput = { readonly code: string; readonly commandId?: string | null };

export type Joining = 'APPROVAL' | 'CLOSED' | 'INVITED' | 'OPEN';

export type RevokeChannelLinkInput = { readonly code: string; readonly commandId?: string | null; readonly id: string };

export type ChannelLinksQuery = {
  readonly about: { readonly joining: Joining };
  readonly channel: {
    readonly links: ReadonlyArray<{
      readonly code: string;
      readonly url: string;
      readonly expiresAt: string;
      readonly uses: number | null;
      readonly used: number;
      readonly usedBy: ReadonlyArray<string>;
      readonly signUpsLeft: number;
      readonly createdBy: { readonly handle: string } | null;
    }>;
  } | null;
};
export const channelLinksQuery = (
  "query($id:ID!){about{joining}channel(id:$id){links{code url expiresAt uses used usedBy signUpsLeft createdBy{handle}}}}"
) as Operation<ChannelLinksQuery, { readonly id: string }>;

export type ChannelLinkCodesQuery = { readonly channel: { readonly links: ReadonlyArray<{ readonly code: string }> } | null };
export const channelLinkCodesQuery = (
  "query($id:ID!){channel(id:$id){links{code}}}"
) as Operation<ChannelLinkCodesQuery, { readonly id: string }>;

export type ChannelLinkSignUpQuery = {
  readonly about: { readonly joining: Joining };
  readonly invitationValid: boolean;
  readonly inviterName: string | null;
};
export const channelLinkSignUpQuery = (
  "query($code:String!){about{joining}invitationValid(code:$code)inviterName(code:$code)}"
) as Operation<ChannelLinkSignUpQuery, { readonly code: string }>;

export type ChannelLinkQuery = {
  readonly link: {
    readonly channelId: string;
    readonly name: string;
    readonly description: string;
    readonly access: ChannelAccess;
    readonly viewerRole: ChannelRole;
    readonly createdBy?: { readonly handle: string; readonly name: string } | null;
  } | null;
};
export const channelLinkQuery = (
  "query($code:String!$withCreator:Boolean!){link:channelLink(code:$code){channelId name description access viewerRole createdBy@include(if:$withCreator){handle name}}}"
) as Operation<ChannelLinkQuery, { readonly code: string; readonly withCreator: boolean }>;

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
