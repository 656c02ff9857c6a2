// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type LocalOnlyQuery = { readonly privacy: { readonly localOnly: boolean; readonly indexable: boolean } };
export const localOnlyQuery = (
  "{privacy{localOnly indexable}}"
) as Operation<LocalOnlyQuery, Record<string, never>>;

export type FediverseAddressQuery = { readonly user: { readonly fediverseAddress: string | null } | null };
export const fediverseAddressQuery = (
  "query($handle:String!){user(handle:$handle){fediverseAddress}}"
) as Operation<FediverseAddressQuery, { readonly handle: string }>;
