// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ChangePrivacyInput = {
  readonly commandId?: string | null;
  readonly hidesReadMarks?: boolean | null;
  readonly indexable?: boolean | null;
  readonly localOnly?: boolean | null;
  readonly notSuggested?: boolean | null;
  readonly strangersApart?: boolean | null;
};

export type ChangePrivacyMutation = {
  readonly result: { readonly position: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const changePrivacyMutation = (
  "mutation($input:ChangePrivacyInput!){result:changePrivacy(input:$input){position userErrors{...UserError}}}" + userErrorFragment
) as Operation<ChangePrivacyMutation, { readonly input: ChangePrivacyInput }>;
