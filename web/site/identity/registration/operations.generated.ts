// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type ChannelStatus = 'ACTIVE' | 'DELETED' | 'SUSPENDED';

export type CreateInvitationInput = {
  readonly channels?: ReadonlyArray<string> | null;
  readonly commandId?: string | null;
  readonly days?: number;
  readonly note?: string;
  readonly uses?: number;
};

export type Joining = 'APPROVAL' | 'CLOSED' | 'INVITED' | 'OPEN';

export type RegisterInput = {
  readonly commandId?: string | null;
  readonly email?: string | null;
  readonly handle: string;
  readonly invitation?: string | null;
  readonly language?: string | null;
  readonly name?: string | null;
  readonly password: string;
  readonly reason?: string | null;
};

export type Role = 'MODERATOR' | 'OPERATOR';

export type Invitation = {
  readonly code: string;
  readonly url: string;
  readonly note: string;
  readonly uses: number;
  readonly used: number;
  readonly usedBy: ReadonlyArray<string>;
  readonly expiresAt: string;
  readonly createdBy: string | null;
  readonly isCodeHidden: boolean;
  readonly channels: ReadonlyArray<{ readonly id: string; readonly name: string }>;
};
export const invitationFragment = "fragment Invitation on Invitation{code url note uses used usedBy expiresAt createdBy isCodeHidden channels{id name}}";

export type SignUpQuery = {
  readonly about: {
    readonly rules: ReadonlyArray<string>;
    readonly contact: string;
    readonly joining: Joining;
  };
  readonly invitationValid: boolean;
  readonly inviterName: string | null;
  readonly sendsMail: boolean;
};
export const signUpQuery = (
  "query($code:String!){about{rules contact joining}invitationValid(code:$code)inviterName(code:$code)sendsMail}"
) as Operation<SignUpQuery, { readonly code: string }>;

export type InvitedChannelsQuery = {
  readonly invitationChannels: ReadonlyArray<{ readonly id: string; readonly name: string }>;
};
export const invitedChannelsQuery = (
  "query($code:String!){invitationChannels(code:$code){id name}}"
) as Operation<InvitedChannelsQuery, { readonly code: string }>;

export type RegistrationSettingsQuery = {
  readonly viewerRole: Role | null;
  readonly about: {
    readonly joining: Joining;
    readonly membersOnly: boolean;
    readonly smallCommunity: boolean;
  };
  readonly invitations: ReadonlyArray<Invitation>;
  readonly applicationCount: number;
};
export const registrationSettingsQuery = (
  "{viewerRole about{joining membersOnly smallCommunity}invitations{...Invitation}applicationCount}" + invitationFragment
) as Operation<RegistrationSettingsQuery, Record<string, never>>;

export type InvitationChannelsQuery = {
  readonly channels: {
    readonly edges: ReadonlyArray<{
      readonly node: {
        readonly id: string;
        readonly name: string;
        readonly access: ChannelAccess;
        readonly status: ChannelStatus;
        readonly viewerIsOwner: boolean;
        readonly isDefault: boolean;
      };
    }>;
  };
};
export const invitationChannelsQuery = (
  "{channels(list:JOINED first:100){edges{node{id name access status viewerIsOwner isDefault}}}}"
) as Operation<InvitationChannelsQuery, Record<string, never>>;

export type OwnInvitationsQuery = {
  readonly about: { readonly joining: Joining };
  readonly invitations: ReadonlyArray<Invitation>;
};
export const ownInvitationsQuery = (
  "{about{joining}invitations{...Invitation}}" + invitationFragment
) as Operation<OwnInvitationsQuery, Record<string, never>>;

export type SetSmallCommunityMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setSmallCommunityMutation = (
  "mutation($on:Boolean!){result:setSmallCommunity(on:$on){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetSmallCommunityMutation, { readonly on: boolean }>;

export type FollowEveryoneMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const followEveryoneMutation = (
  "mutation{result:followTag(input:{tag:\"*\"}){userErrors{...UserError}}}" + userErrorFragment
) as Operation<FollowEveryoneMutation, Record<string, never>>;

export type ApplicationsQuery = {
  readonly applicationCount: number;
  readonly applications: ReadonlyArray<{
    readonly id: string;
    readonly cursor: string;
    readonly handle: string;
    readonly name: string;
    readonly reason: string;
    readonly createdAt: string;
    readonly refusedAt: string | null;
  }>;
};
export const applicationsQuery = (
  "query($first:Int!$after:String){applicationCount applications(first:$first after:$after){id cursor handle name reason createdAt refusedAt}}"
) as Operation<ApplicationsQuery, { readonly first: number; readonly after?: string | null }>;

export type RegisterMutation = {
  readonly result: { readonly token: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const registerMutation = (
  "mutation($input:RegisterInput!){result:register(input:$input){token userErrors{...UserError}}}" + userErrorFragment
) as Operation<RegisterMutation, { readonly input: RegisterInput }>;

export type SetJoiningMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setJoiningMutation = (
  "mutation($way:Joining!){result:setJoining(way:$way){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetJoiningMutation, { readonly way: Joining }>;

export type CreateInvitationMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const createInvitationMutation = (
  "mutation($input:CreateInvitationInput!){result:createInvitation(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<CreateInvitationMutation, { readonly input: CreateInvitationInput }>;

export type EndInvitationMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const endInvitationMutation = (
  "mutation($code:String!){result:endInvitation(code:$code){userErrors{...UserError}}}" + userErrorFragment
) as Operation<EndInvitationMutation, { readonly code: string }>;

export type ApproveApplicationMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const approveApplicationMutation = (
  "mutation($id:ID!){result:approveApplication(id:$id){userErrors{...UserError}}}" + userErrorFragment
) as Operation<ApproveApplicationMutation, { readonly id: string }>;

export type RefuseApplicationMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const refuseApplicationMutation = (
  "mutation($id:ID!){result:refuseApplication(id:$id){userErrors{...UserError}}}" + userErrorFragment
) as Operation<RefuseApplicationMutation, { readonly id: string }>;

export type RefuseApplicationsMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const refuseApplicationsMutation = (
  "mutation($ids:[ID!]!){result:refuseApplications(ids:$ids){userErrors{...UserError}}}" + userErrorFragment
) as Operation<RefuseApplicationsMutation, { readonly ids: ReadonlyArray<string> }>;
