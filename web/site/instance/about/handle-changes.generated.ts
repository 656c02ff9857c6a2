// Generated from handle-changes.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type HandleChangesSettingQuery = { readonly about: { readonly handleChanges: boolean } };
export const handleChangesSettingQuery = (
  "{about{handleChanges}}"
) as Operation<HandleChangesSettingQuery, Record<string, never>>;

export type SetHandleChangesMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setHandleChangesMutation = (
  "mutation($allowed:Boolean!){result:setHandleChanges(allowed:$allowed){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetHandleChangesMutation, { readonly allowed: boolean }>;
