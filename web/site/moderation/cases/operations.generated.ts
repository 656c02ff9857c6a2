// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { appealFragment, type Appeal } from '../decisions/operations.generated.ts';
import { entryFragment, type Entry } from '../record/operations.generated.ts';
import { evidenceFragment, moderatedUserFragment, reportedProfileFragment, type Evidence, type ModeratedUser, type ReportedProfile } from '../evidence/fragments.generated.ts';
import { handleChangeFragment, type HandleChange } from '../administration/operations.generated.ts';
import { queuedChannelFragment, type QueuedChannel } from '../channel-cases/operations.generated.ts';
import { removalFragment } from '../../content/removals/operations.generated.ts';
import { type UserError, userErrorFragment } from '../../model/operations.generated.ts';

export type MakeNoteInput = { readonly commandId?: string | null; readonly handle: string; readonly words: string };

export type Role = 'MODERATOR' | 'OPERATOR';

export type QueuedCase = {
  readonly person: ModeratedUser;
  readonly post: Evidence | null;
  readonly reports: ReadonlyArray<{
    readonly id: string;
    readonly at: string;
    readonly by: string | null;
    readonly reason: string;
  }>;
};
export const queuedCaseFragment = "fragment QueuedCase on Case{person{...ModeratedUser}post{...Evidence}reports{id at by reason}}";

export type Case = {
  readonly person: ModeratedUser & {
    readonly header: { readonly url: string } | null;
    readonly viewerMayChangeSuspension: boolean;
    readonly lastDecision: string | null;
    readonly history: ReadonlyArray<Entry>;
    readonly handleChanges: ReadonlyArray<HandleChange>;
  };
  readonly post: Evidence | null;
  readonly reports: ReadonlyArray<{
    readonly id: string;
    readonly at: string;
    readonly by: string | null;
    readonly reason: string;
  }>;
  readonly otherReports: ReadonlyArray<{
    readonly id: string;
    readonly at: string;
    readonly by: string | null;
    readonly reason: string;
  }>;
  readonly appeals: ReadonlyArray<Appeal>;
  readonly above: ReadonlyArray<Evidence>;
  readonly quoted: Evidence | null;
  readonly profiles: ReadonlyArray<ReportedProfile>;
};
export const caseFragment = "fragment Case on Case{person{...ModeratedUser header{url}viewerMayChangeSuspension lastDecision history{...Entry}handleChanges{...HandleChange}}post{...Evidence}reports{id at by reason}otherReports{id at by reason}appeals{...Appeal}above{...Evidence}quoted{...Evidence}profiles{...ReportedProfile}}";

export type QueueQuery = {
  readonly moderation: {
    readonly waiting: number;
    readonly cases: ReadonlyArray<QueuedCase>;
    readonly channelCases: ReadonlyArray<QueuedChannel>;
    readonly appeals: ReadonlyArray<Appeal>;
  };
  readonly applications: ReadonlyArray<{
    readonly id: string;
    readonly handle: string;
    readonly reason: string;
    readonly createdAt: string;
  }>;
};
export const queueQuery = (
  "{moderation{waiting cases(first:50){...QueuedCase}channelCases(first:50){...QueuedChannel}appeals{...Appeal}}applications{id handle reason createdAt}}" + queuedCaseFragment + queuedChannelFragment + appealFragment + moderatedUserFragment + evidenceFragment + reportedProfileFragment + entryFragment + removalFragment
) as Operation<QueueQuery, Record<string, never>>;

export type CaseQuery = {
  readonly viewerRole: Role | null;
  readonly about: { readonly rules: ReadonlyArray<string> };
  readonly moderation: { readonly case: Case | null };
};
export const caseQuery = (
  "query($handle:String!$postId:ID){viewerRole about{rules}moderation{case(handle:$handle postId:$postId){...Case}}}" + caseFragment + moderatedUserFragment + entryFragment + handleChangeFragment + evidenceFragment + appealFragment + reportedProfileFragment + removalFragment
) as Operation<CaseQuery, { readonly handle: string; readonly postId?: string | null }>;

export type LookAtCaseMutation = { readonly lookAtCase: ReadonlyArray<string> };
export const lookAtCaseMutation = (
  "mutation($handle:String!$postId:ID){lookAtCase(handle:$handle postId:$postId)}"
) as Operation<LookAtCaseMutation, { readonly handle: string; readonly postId?: string | null }>;

export type MakeNoteMutation = { readonly result: { readonly userErrors: ReadonlyArray<UserError> } };
export const makeNoteMutation = (
  "mutation($input:MakeNoteInput!){result:makeNote(input:$input){userErrors{...UserError}}}" + userErrorFragment
) as Operation<MakeNoteMutation, { readonly input: MakeNoteInput }>;
