// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type AccountListFailureReason = 'INVALID' | 'MOVED' | 'NOT_ALLOWED' | 'NOT_FOUND' | 'UNREACHABLE';

export type AccountListKind = 'BLOCKS' | 'FOLLOWS' | 'MUTES';

export type ImportAccountListInput = { readonly accounts: ReadonlyArray<ListedAccountInput>; readonly kind: AccountListKind };

export type ListedAccountInput = {
  readonly address: string;
  readonly hideReposts?: boolean | null;
  readonly notify?: boolean | null;
};

export type ListProgress = {
  readonly pendingCount: number;
  readonly importedCount: number;
  readonly failedCount: number;
  readonly resumesAt: string | null;
  readonly failures: ReadonlyArray<{ readonly address: string; readonly reason: AccountListFailureReason }>;
};
export const listProgressFragment = "fragment ListProgress on AccountListImport{pendingCount importedCount failedCount resumesAt failures{address reason}}";

export type AccountListImportQuery = { readonly accountListImport: ListProgress | null };
export const accountListImportQuery = (
  "{accountListImport{...ListProgress}}" + listProgressFragment
) as Operation<AccountListImportQuery, Record<string, never>>;

export type ImportAccountListMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const importAccountListMutation = (
  "mutation($input:ImportAccountListInput!){result:importAccountList(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<ImportAccountListMutation, { readonly input: ImportAccountListInput }>;

export type ClearAccountListImportMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const clearAccountListImportMutation = (
  "mutation{result:clearAccountListImport{userErrors{...UserError}}}" + userErrorFragment
) as Operation<ClearAccountListImportMutation, Record<string, never>>;
