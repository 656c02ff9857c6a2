// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type ChangePrivacyInput = {
  readonly commandId?: string | null;
  readonly hidesReadMarks?: boolean | null;
  readonly notSuggested?: boolean | null;
  readonly strangersApart?: boolean | null;
};

export type ChangePrivacyMutation = {
  readonly result: {
    readonly position: string | null;
    readonly userErrors: ReadonlyArray<{ readonly code: string; readonly message: string }>;
  };
};
export const changePrivacyMutation = (
  "mutation($input:ChangePrivacyInput!){result:changePrivacy(input:$input){position userErrors{code message}}}"
) as Operation<ChangePrivacyMutation, { readonly input: ChangePrivacyInput }>;
