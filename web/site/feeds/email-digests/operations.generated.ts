// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type SetEmailDigestsInput = {
  readonly commandId?: string | null;
  readonly enabled: boolean;
  readonly includeChannels?: boolean | null;
};

export type EmailDigestsQuery = { readonly enabled: boolean; readonly includeChannels: boolean };
export const emailDigestsQuery = (
  "{enabled:emailDigests includeChannels:emailDigestsIncludeChannels}"
) as Operation<EmailDigestsQuery, Record<string, never>>;

export type SetEmailDigestsMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const setEmailDigestsMutation = (
  "mutation($input:SetEmailDigestsInput!){result:setEmailDigests(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<SetEmailDigestsMutation, { readonly input: SetEmailDigestsInput }>;
