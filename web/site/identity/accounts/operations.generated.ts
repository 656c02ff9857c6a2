// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChangePasswordInput = {
  readonly commandId?: string | null;
  readonly newPassword: string;
  readonly oldPassword?: string | null;
};

export type LoginByLinkInput = { readonly handle: string; readonly secret: string };

export type ProfileFieldInput = { readonly name: string; readonly value: string };

export type ProveByPasswordInput = { readonly password: string };

export type RecoverAccountInput = { readonly code: string; readonly handle: string; readonly newPassword: string };

export type UpdateProfileInput = {
  readonly avatar?: string | null;
  readonly bio?: string | null;
  readonly bot?: boolean | null;
  readonly commandId?: string | null;
  readonly data?: object | string | number | boolean | null;
  readonly fields?: ReadonlyArray<ProfileFieldInput> | null;
  readonly header?: string | null;
  readonly name?: string | null;
};

export type SessionsQuery = {
  readonly sessions: ReadonlyArray<{
    readonly id: string;
    readonly device: string | null;
    readonly app: { readonly name: string; readonly scopes: ReadonlyArray<string> } | null;
    readonly createdAt: string;
    readonly lastUsedAt: string;
    readonly current: boolean;
  }>;
};
export const sessionsQuery = (
  "{sessions{id device app{name scopes}createdAt lastUsedAt current}}"
) as Operation<SessionsQuery, Record<string, never>>;

export type LoginMethodsQuery = {
  readonly identityProvider: string | null;
  readonly waysIn: {
    readonly password: boolean;
    readonly provider: boolean;
    readonly recoveryCodeMadeAt: string | null;
    readonly passkeys: ReadonlyArray<{
      readonly id: string;
      readonly name: string;
      readonly domain: string;
      readonly createdAt: string;
    }>;
  };
};
export const loginMethodsQuery = (
  "{identityProvider waysIn{password provider recoveryCodeMadeAt passkeys{id name domain createdAt}}}"
) as Operation<LoginMethodsQuery, Record<string, never>>;

export type IdentityProviderQuery = { readonly identityProvider: string | null };
export const identityProviderQuery = (
  "{identityProvider}"
) as Operation<IdentityProviderQuery, Record<string, never>>;

export type NeedsRecoveryCodeQuery = { readonly waysIn: { readonly needsRecoveryCode: boolean } };
export const needsRecoveryCodeQuery = (
  "{waysIn{needsRecoveryCode}}"
) as Operation<NeedsRecoveryCodeQuery, Record<string, never>>;

export type UpdateProfileMutation = {
  readonly result: {
    readonly user: {
      readonly name: string;
      readonly bio: string;
      readonly bot: boolean;
      readonly fields: ReadonlyArray<{ readonly name: string; readonly value: string }>;
      readonly avatar: { readonly previewUrl: string } | null;
      readonly header: { readonly url: string; readonly description: string | null } | null;
    } | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const updateProfileMutation = (
  "mutation($input:UpdateProfileInput!){result:updateProfile(input:$input){user{name bio bot fields{name value}avatar{previewUrl}header{url description}}userErrors{...UserError}}}" + userErrorFragment
) as Operation<UpdateProfileMutation, { readonly input: UpdateProfileInput }>;

export type EndSessionMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const endSessionMutation = (
  "mutation($id:ID!){result:endSession(id:$id){userErrors{...UserError}}}" + userErrorFragment
) as Operation<EndSessionMutation, { readonly id: string }>;

export type ChangePasswordMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const changePasswordMutation = (
  "mutation($input:ChangePasswordInput!){result:changePassword(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<ChangePasswordMutation, { readonly input: ChangePasswordInput }>;

export type RemovePasswordMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const removePasswordMutation = (
  "mutation{result:removePassword{userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemovePasswordMutation, Record<string, never>>;

export type ProveByPasswordMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const proveByPasswordMutation = (
  "mutation($input:ProveByPasswordInput!){result:proveByPassword(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<ProveByPasswordMutation, { readonly input: ProveByPasswordInput }>;

export type MakeRecoveryCodeMutation = {
  readonly result: { readonly code: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const makeRecoveryCodeMutation = (
  "mutation{result:makeRecoveryCode{code userErrors{...UserError}}}" + userErrorFragment
) as Operation<MakeRecoveryCodeMutation, Record<string, never>>;

export type MakeLoginLinkMutation = {
  readonly result: { readonly url: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const makeLoginLinkMutation = (
  "mutation{result:makeLoginLink{url userErrors{...UserError}}}" + userErrorFragment
) as Operation<MakeLoginLinkMutation, Record<string, never>>;

export type RecoverAccountMutation = {
  readonly result: {
    readonly token: string | null;
    readonly pass: string | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const recoverAccountMutation = (
  "mutation($input:RecoverAccountInput!){result:recoverAccount(input:$input){token pass userErrors{...UserError}}}" + userErrorFragment
) as Operation<RecoverAccountMutation, { readonly input: RecoverAccountInput }>;

export type LoginByLinkMutation = {
  readonly result: {
    readonly token: string | null;
    readonly pass: string | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const loginByLinkMutation = (
  "mutation($input:LoginByLinkInput!){result:loginByLink(input:$input){token pass userErrors{...UserError}}}" + userErrorFragment
) as Operation<LoginByLinkMutation, { readonly input: LoginByLinkInput }>;

export type ErasurePeriodQuery = { readonly about: { readonly erasedWithinDays: number | null } };
export const erasurePeriodQuery = (
  "{about{erasedWithinDays}}"
) as Operation<ErasurePeriodQuery, Record<string, never>>;
