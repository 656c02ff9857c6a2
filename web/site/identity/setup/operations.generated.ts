// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChannelAccess = 'APPROVAL' | 'INVITATION' | 'OPEN';

export type ChannelNotifyDefault = 'NEW_MEMBERS' | 'OFF' | 'ON';

export type ChannelPosting = 'MANAGERS' | 'MEMBERS';

export type CreateChannelInput = {
  readonly access: ChannelAccess;
  readonly commandId?: string | null;
  readonly description?: string | null;
  readonly externalId?: string | null;
  readonly name: string;
  readonly notifyDefault?: ChannelNotifyDefault | null;
  readonly picture?: string | null;
  readonly posting?: ChannelPosting | null;
};

export type Joining = 'APPROVAL' | 'CLOSED' | 'INVITED' | 'OPEN';

export type RedeemSetupLinkInput = { readonly account?: RegisterInput | null; readonly token: string };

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

export type SetupLinkState = 'INVALID' | 'USED' | 'VALID';

export type SetupQuery = {
  readonly setupLink: SetupLinkState;
  readonly viewerRole: Role | null;
  readonly sendsMail: boolean;
};
export const setupQuery = (
  "query($token:String!){setupLink(token:$token)viewerRole sendsMail}"
) as Operation<SetupQuery, { readonly token: string }>;

export type SetupAccessQuery = {
  readonly about: {
    readonly joining: Joining;
    readonly membersOnly: boolean;
    readonly linkPreviews: boolean;
    readonly smallCommunity: boolean;
  };
  readonly publicTimeline: { readonly edges: ReadonlyArray<{ readonly cursor: string }> };
};
export const setupAccessQuery = (
  "{about{joining membersOnly linkPreviews smallCommunity}publicTimeline(first:1){edges{cursor}}}"
) as Operation<SetupAccessQuery, Record<string, never>>;

export type RedeemSetupLinkMutation = {
  readonly result: { readonly token: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const redeemSetupLinkMutation = (
  "mutation($input:RedeemSetupLinkInput!){result:redeemSetupLink(input:$input){token userErrors{...UserError}}}" + userErrorFragment
) as Operation<RedeemSetupLinkMutation, { readonly input: RedeemSetupLinkInput }>;

export type SetupChannelsQuery = {
  readonly mayCreateChannels: boolean;
  readonly channels: { readonly edges: ReadonlyArray<{ readonly cursor: string }> };
};
export const setupChannelsQuery = (
  "{mayCreateChannels channels(first:1){edges{cursor}}}"
) as Operation<SetupChannelsQuery, Record<string, never>>;

export type CreateFirstChannelMutation = {
  readonly result: {
    readonly channel: { readonly id: string } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const createFirstChannelMutation = (
  "mutation($input:CreateChannelInput!){result:createChannel(input:$input){channel{id}userErrors{...UserError}}}" + userErrorFragment
) as Operation<CreateFirstChannelMutation, { readonly input: CreateChannelInput }>;

export type MakeFirstChannelDefaultMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const makeFirstChannelDefaultMutation = (
  "mutation($id:ID!){result:setDefaultChannel(input:{id:$id isDefault:true}){userErrors{...UserError}}}" + userErrorFragment
) as Operation<MakeFirstChannelDefaultMutation, { readonly id: string }>;
