// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type BlockDomainInput = { readonly commandId?: string | null; readonly domain: string };

export type BlockedDomainsQuery = { readonly blockedDomains: ReadonlyArray<string> };
export const blockedDomainsQuery = (
  "{blockedDomains}"
) as Operation<BlockedDomainsQuery, Record<string, never>>;

export type BlockDomainMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const blockDomainMutation = (
  "mutation($input:BlockDomainInput!){result:blockDomain(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<BlockDomainMutation, { readonly input: BlockDomainInput }>;

export type UnblockDomainMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const unblockDomainMutation = (
  "mutation($input:BlockDomainInput!){result:unblockDomain(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<UnblockDomainMutation, { readonly input: BlockDomainInput }>;
