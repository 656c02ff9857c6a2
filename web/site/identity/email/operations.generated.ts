// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type AccountLinkInput = { readonly token: string };

export type AccountLinkPurpose = 'CONFIRM' | 'RESET' | 'UNDO';

export type ChangeEmailInput = {
  readonly address: string;
  readonly language?: string | null;
  readonly password?: string | null;
};

export type EmailLanguageInput = { readonly language: string };

export type RemoveEmailInput = { readonly password?: string | null };

export type Email = { readonly address: string; readonly language: string; readonly refused: boolean };
export const emailFragment = "fragment Email on Email{address language refused}";

export type EmailAddressesQuery = {
  readonly sendsMail: boolean;
  readonly email: Email | null;
  readonly unconfirmedEmail: Email | null;
};
export const emailAddressesQuery = (
  "{sendsMail email{...Email}unconfirmedEmail{...Email}}" + emailFragment
) as Operation<EmailAddressesQuery, Record<string, never>>;

export type AccountLinkQuery = {
  readonly accountLink: {
    readonly purpose: AccountLinkPurpose;
    readonly handle: string;
    readonly address: string | null;
  } | null;
};
export const accountLinkQuery = (
  "query($token:String!){accountLink(token:$token){purpose handle address}}"
) as Operation<AccountLinkQuery, { readonly token: string }>;

export type UndoLinksQuery = {
  readonly waysIn: {
    readonly emailUndoLinks: ReadonlyArray<{ readonly address: string; readonly expiresAt: string }>;
  };
};
export const undoLinksQuery = (
  "{waysIn{emailUndoLinks{address expiresAt}}}"
) as Operation<UndoLinksQuery, Record<string, never>>;

export type ChangeEmailMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const changeEmailMutation = (
  "mutation($input:ChangeEmailInput!){result:changeEmail(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<ChangeEmailMutation, { readonly input: ChangeEmailInput }>;

export type CancelEmailChangeMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const cancelEmailChangeMutation = (
  "mutation{result:cancelEmailChange{userErrors{...UserError}}}" + userErrorFragment
) as Operation<CancelEmailChangeMutation, Record<string, never>>;

export type ConfirmEmailMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const confirmEmailMutation = (
  "mutation($input:AccountLinkInput!){result:confirmEmail(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<ConfirmEmailMutation, { readonly input: AccountLinkInput }>;

export type RemoveEmailMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const removeEmailMutation = (
  "mutation($input:RemoveEmailInput!){result:removeEmail(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemoveEmailMutation, { readonly input: RemoveEmailInput }>;

export type SetEmailLanguageMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setEmailLanguageMutation = (
  "mutation($input:EmailLanguageInput!){result:setEmailLanguage(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetEmailLanguageMutation, { readonly input: EmailLanguageInput }>;

export type UndoEmailChangeMutation = {
  readonly result: { readonly resetToken: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const undoEmailChangeMutation = (
  "mutation($input:AccountLinkInput!){result:undoEmailChange(input:$input){resetToken userErrors{...UserError}}}" + userErrorFragment
) as Operation<UndoEmailChangeMutation, { readonly input: AccountLinkInput }>;
