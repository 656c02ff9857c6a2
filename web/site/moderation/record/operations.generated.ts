// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';
import { evidenceFragment, type Evidence } from '../evidence/fragments.generated.ts';
import { removalFragment } from '../../content/removals/operations.generated.ts';

export type AppealState = 'DECLINED' | 'GRANTED' | 'OPEN';

export type ChannelMeasure = 'APPOINT_MANAGER' | 'CLEAR_PROFILE' | 'DELETE' | 'REPLACE_MANAGERS' | 'RESTORE' | 'SUSPEND' | 'TRANSFER_OWNERSHIP';

export type Measure = 'CLEAR_PROFILE' | 'DELETE' | 'LIMIT' | 'MESSAGE' | 'REMOVE_AVATAR' | 'REMOVE_HEADER' | 'RESTORE' | 'SUSPEND' | 'UNLIMIT' | 'WARN';

export type RecordKind = 'ACCOUNT_DELETED' | 'ANNOUNCEMENT_EDITED' | 'ANNOUNCEMENT_PUBLISHED' | 'ANNOUNCEMENT_REMOVED' | 'APPEAL' | 'APPEAL_DECLINED' | 'APPEAL_GRANTED' | 'APPLICATIONS_REFUSED' | 'APPLICATION_APPROVED' | 'DECISION' | 'ENDED' | 'HANDLE_CHANGED' | 'INVITATION_CREATED' | 'INVITATION_REVOKED' | 'NOTE' | 'PASSWORD_SET' | 'POST_RESTORED' | 'REPORT_CLOSED' | 'RESET_LINK' | 'ROLE_GIVEN' | 'ROLE_TAKEN' | 'THREAD_LOCKED' | 'THREAD_UNLOCKED' | 'TREND_REMOVED' | 'TREND_RESTORED';

export type Entry = {
  readonly id: string;
  readonly at: string;
  readonly kind: RecordKind;
  readonly handle: string;
  readonly userId: string | null;
  readonly by: string | null;
  readonly byServerKey: boolean;
  readonly decisionId: string | null;
  readonly measures: ReadonlyArray<Measure>;
  readonly rule: string;
  readonly words: string;
  readonly until: string | null;
  readonly people: number | null;
  readonly isStrike: boolean;
  readonly appealable: boolean;
  readonly appealDeadline: string | null;
  readonly appeal: AppealState | null;
  readonly post: Evidence | null;
  readonly channel: {
    readonly id: string;
    readonly name: string;
    readonly measures: ReadonlyArray<ChannelMeasure>;
    readonly manager: string | null;
  } | null;
};
export const entryFragment = "fragment Entry on RecordEntry{id at kind handle userId by byServerKey decisionId measures rule words until people isStrike appealable appealDeadline appeal post{...Evidence}channel{id name measures manager}}";

export type RecordQuery = { readonly moderation: { readonly record: ReadonlyArray<Entry> } };
export const recordQuery = (
  "query($first:Int!$after:ID){moderation{record(first:$first after:$after){...Entry}}}" + entryFragment + evidenceFragment + removalFragment
) as Operation<RecordQuery, { readonly first: number; readonly after?: string | null }>;
