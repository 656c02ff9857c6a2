// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type ReportInput = {
  readonly author?: string | null;
  readonly channelId?: string | null;
  readonly commandId?: string | null;
  readonly forward?: boolean | null;
  readonly handle?: string | null;
  readonly messageId?: string | null;
  readonly postId?: string | null;
  readonly reason: string;
};

export type ReportMutation = {
  readonly result: { readonly commandId: string | null; readonly userErrors: ReadonlyArray<UserError> };
};
export const reportMutation = (
  "mutation($input:ReportInput!){result:report(input:$input){commandId userErrors{...UserError}}}" + userErrorFragment
) as Operation<ReportMutation, { readonly input: ReportInput }>;
