// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type RequestPasswordResetInput = { readonly account: string };

export type ResetPasswordInput = { readonly password: string; readonly token: string };

export type SendsMailQuery = { readonly sendsMail: boolean };
export const sendsMailQuery = (
  "{sendsMail}"
) as Operation<SendsMailQuery, Record<string, never>>;

export type RequestPasswordResetMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const requestPasswordResetMutation = (
  "mutation($input:RequestPasswordResetInput!){result:requestPasswordReset(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<RequestPasswordResetMutation, { readonly input: RequestPasswordResetInput }>;

export type ResetPasswordMutation = {
  readonly result: { readonly token: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const resetPasswordMutation = (
  "mutation($input:ResetPasswordInput!){result:resetPassword(input:$input){token userErrors{...UserError}}}" + userErrorFragment
) as Operation<ResetPasswordMutation, { readonly input: ResetPasswordInput }>;
