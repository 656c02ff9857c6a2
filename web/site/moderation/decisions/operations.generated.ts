// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Entry } from '../record/operations.generated.ts';
import type { Operation } from '../../../base/operation.ts';
import type { ReportedProfile } from '../evidence/fragments.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type AnswerAppealInput = {
  readonly channelId?: string | null;
  readonly commandId?: string | null;
  readonly decisionId: string;
  readonly granted: boolean;
  readonly handle?: string | null;
  readonly words?: string | null;
};

export type DecideInput = {
  readonly commandId?: string | null;
  readonly handle: string;
  readonly hours?: number | null;
  readonly measures: ReadonlyArray<Measure>;
  readonly postId?: string | null;
  readonly rule?: string | null;
  readonly seen?: string | null;
  readonly words?: string | null;
};

export type Measure = 'CLEAR_PROFILE' | 'DELETE' | 'LIMIT' | 'MESSAGE' | 'REMOVE_AVATAR' | 'REMOVE_HEADER' | 'RESTORE' | 'SUSPEND' | 'UNLIMIT' | 'WARN';

export type Appeal = {
  readonly at: string;
  readonly by: string | null;
  readonly words: string;
  readonly viewerMayDecide: boolean;
  readonly decision: Entry & { readonly profiles: ReadonlyArray<ReportedProfile> };
};
export const appealFragment = "fragment Appeal on Appeal{at by words viewerMayDecide decision{...Entry profiles{...ReportedProfile}}}";

export type DecideMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const decideMutation = (
  "mutation($input:DecideInput!){result:decide(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<DecideMutation, { readonly input: DecideInput }>;

export type AnswerAppealMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const answerAppealMutation = (
  "mutation($input:AnswerAppealInput!){result:answerAppeal(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<AnswerAppealMutation, { readonly input: AnswerAppealInput }>;
