// Generated from session.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type DeleteAccountInput = { readonly commandId?: string | null; readonly password?: string | null };

export type LoginInput = { readonly handle: string; readonly password: string };

export type LoginMutation = {
  readonly result: {
    readonly token: string | null;
    readonly pass: string | null;
    readonly userErrors: ReadonlyArray<UserError>;
  };
};
export const loginMutation = (
  "mutation($input:LoginInput!){result:login(input:$input){token pass userErrors{...UserError}}}" + userErrorFragment
) as Operation<LoginMutation, { readonly input: LoginInput }>;

export type LogoutMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const logoutMutation = (
  "mutation{result:logout{userErrors{...UserError}}}" + userErrorFragment
) as Operation<LogoutMutation, Record<string, never>>;

export type LogoutEverywhereMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const logoutEverywhereMutation = (
  "mutation{result:logoutEverywhere{userErrors{...UserError}}}" + userErrorFragment
) as Operation<LogoutEverywhereMutation, Record<string, never>>;

export type DeleteAccountMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const deleteAccountMutation = (
  "mutation($input:DeleteAccountInput!){result:deleteAccount(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<DeleteAccountMutation, { readonly input: DeleteAccountInput }>;
