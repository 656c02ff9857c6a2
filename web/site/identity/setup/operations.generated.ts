// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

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
