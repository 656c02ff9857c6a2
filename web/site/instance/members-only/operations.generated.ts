// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type MembersOnlyQuery = { readonly about: { readonly membersOnly: boolean } };
export const membersOnlyQuery = (
  "{about{membersOnly}}"
) as Operation<MembersOnlyQuery, Record<string, never>>;

export type SetMembersOnlyMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const setMembersOnlyMutation = (
  "mutation($enabled:Boolean!){result:setMembersOnly(enabled:$enabled){userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetMembersOnlyMutation, { readonly enabled: boolean }>;
