// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type JoinByProviderInput = {
  readonly handle: string;
  readonly invitation?: string | null;
  readonly name?: string | null;
  readonly reason?: string | null;
  readonly ticket: string;
};

export type Joining = 'APPROVAL' | 'CLOSED' | 'INVITED' | 'OPEN';

export type ProviderAnswerInput = { readonly answer: string; readonly ticket: string };

export type RegistrationRulesQuery = {
  readonly about: { readonly joining: Joining; readonly rules: ReadonlyArray<string> };
  readonly invitationValid: boolean;
};
export const registrationRulesQuery = (
  "query($code:String!){about{joining rules}invitationValid(code:$code)}"
) as Operation<RegistrationRulesQuery, { readonly code: string }>;

export type BeginProviderLoginMutation = {
  readonly result: {
    readonly url: string | null;
    readonly ticket: string | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const beginProviderLoginMutation = (
  "mutation{result:beginProviderLogin{url ticket userErrors{...UserError}}}" + userErrorFragment
) as Operation<BeginProviderLoginMutation, Record<string, never>>;

export type BeginProviderLinkMutation = {
  readonly result: {
    readonly url: string | null;
    readonly ticket: string | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const beginProviderLinkMutation = (
  "mutation{result:beginProviderLink{url ticket userErrors{...UserError}}}" + userErrorFragment
) as Operation<BeginProviderLinkMutation, Record<string, never>>;

export type BeginProviderProofMutation = {
  readonly result: {
    readonly url: string | null;
    readonly ticket: string | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const beginProviderProofMutation = (
  "mutation{result:beginProviderProof{url ticket userErrors{...UserError}}}" + userErrorFragment
) as Operation<BeginProviderProofMutation, Record<string, never>>;

export type LoginByProviderMutation = {
  readonly result: {
    readonly token: string | null;
    readonly pass: string | null;
    readonly logoutUrl: string | null;
    readonly newcomer: {
      readonly ticket: string;
      readonly handle: string | null;
      readonly name: string | null;
      readonly admitted: boolean;
      readonly application: string | null;
    } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const loginByProviderMutation = (
  "mutation($input:ProviderAnswerInput!){result:loginByProvider(input:$input){token pass logoutUrl newcomer{ticket handle name admitted application}userErrors{...UserError}}}" + userErrorFragment
) as Operation<LoginByProviderMutation, { readonly input: ProviderAnswerInput }>;

export type JoinByProviderMutation = {
  readonly result: { readonly token: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const joinByProviderMutation = (
  "mutation($input:JoinByProviderInput!){result:joinByProvider(input:$input){token userErrors{...UserError}}}" + userErrorFragment
) as Operation<JoinByProviderMutation, { readonly input: JoinByProviderInput }>;

export type LinkProviderMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const linkProviderMutation = (
  "mutation($input:ProviderAnswerInput!){result:linkProvider(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<LinkProviderMutation, { readonly input: ProviderAnswerInput }>;

export type UnlinkProviderMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const unlinkProviderMutation = (
  "mutation{result:unlinkProvider{userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnlinkProviderMutation, Record<string, never>>;

export type ProveByProviderMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const proveByProviderMutation = (
  "mutation($input:ProviderAnswerInput!){result:proveByProvider(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<ProveByProviderMutation, { readonly input: ProviderAnswerInput }>;
