// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type AddAccountAliasInput = { readonly address: string; readonly commandId?: string | null };

export type CancelAccountMoveInput = { readonly commandId?: string | null };

export type MoveAccountInput = {
  readonly address: string;
  readonly commandId?: string | null;
  readonly password?: string | null;
};

export type RemoveAccountAliasInput = { readonly commandId?: string | null; readonly handle: string };

export type MoveSettingsQuery = {
  readonly accountAliases: ReadonlyArray<{ readonly handle: string }>;
  readonly viewer: { readonly handle: string; readonly movedTo: { readonly handle: string } | null } | null;
};
export const moveSettingsQuery = (
  "query($atLeast:Position){accountAliases(atLeast:$atLeast){handle}viewer(atLeast:$atLeast){handle movedTo{handle}}}"
) as Operation<MoveSettingsQuery, { readonly atLeast?: string | null }>;

export type AddAccountAliasMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const addAccountAliasMutation = (
  "mutation($input:AddAccountAliasInput!){result:addAccountAlias(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<AddAccountAliasMutation, { readonly input: AddAccountAliasInput }>;

export type RemoveAccountAliasMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const removeAccountAliasMutation = (
  "mutation($input:RemoveAccountAliasInput!){result:removeAccountAlias(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<RemoveAccountAliasMutation, { readonly input: RemoveAccountAliasInput }>;

export type MoveAccountMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const moveAccountMutation = (
  "mutation($input:MoveAccountInput!){result:moveAccount(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<MoveAccountMutation, { readonly input: MoveAccountInput }>;

export type CancelAccountMoveMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const cancelAccountMoveMutation = (
  "mutation($input:CancelAccountMoveInput!){result:cancelAccountMove(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<CancelAccountMoveMutation, { readonly input: CancelAccountMoveInput }>;
