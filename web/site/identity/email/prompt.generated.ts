// Generated from prompt.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type EmailStatusQuery = {
  readonly sendsMail: boolean;
  readonly email: { readonly refused: boolean } | null;
  readonly unconfirmedEmail: { readonly address: string } | null;
};
export const emailStatusQuery = (
  "{sendsMail email{refused}unconfirmedEmail{address}}"
) as Operation<EmailStatusQuery, Record<string, never>>;
