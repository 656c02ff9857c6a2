import { limits } from '../../../config/limits.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import type { EventContext, Row } from '../../../projections/tables/table.ts';
import { commandLineDecisionId } from '../decisions/events.ts';
import { isChannelId } from '../../model/values/channel.ts';
import type { ValuesOf } from '../../../events/fields.ts';
import type { lockFields } from '../../content/thread-locks/events.ts';
import type { PostDeleted } from '../../content/posts/events.ts';
import { parseUserId } from '../../../events/ids.ts';
import { serverKeyModerator } from '../../model/values/server-key-moderator.ts';

/** Every staff action, whether it came from an API or from the command line. */
export const moderationRecord = readModelTable({
  name: 'mod_record',
  columns: {
    place: 'bigint not null',
    // Milliseconds since the epoch, as is `until`.
    at: 'bigint not null',
    // A `RecordKind` of the schema.
    kind: 'text not null',
    // A user or a channel.
    user_id: 'uuid not null',
    by_id: 'uuid',
    decision_id: 'text',
    post_id: 'uuid',
    report_id: 'uuid',
    measures: 'text[] not null',
    rule: 'text not null',
    words: 'text not null',
    until: 'bigint',
    people: 'bigint',
    // The member whom a decision made the channel's manager.
    manager_id: 'uuid',
  },
  key: ['place'],
  indexes: { mod_record_by_user: '(user_id, place)' },
  readsSystemStreams: true,
  addedBy: {
    ModerationDecided: ({ decisionId, by, postId, measures, rule, words, until, channel }, context) =>
      toRow('DECISION', context, {
        decision_id: decisionId,
        by_id: by,
        post_id: postId,
        measures: measures.join(' '),
        rule,
        words,
        until,
        manager_id: channel?.managerId ?? null,
      }),
    MeasuresEnded: ({ decisionId }, context) => toRow('ENDED', context, { decision_id: decisionId }),
    NoteMade: ({ by, words }, context) => toRow('NOTE', context, { by_id: by, words }),
    AppealMade: ({ decisionId, words, by = null }, context) => toRow('APPEAL', context, { decision_id: decisionId, by_id: by, words }),
    AppealAnswered: ({ decisionId, by, granted, words }, context) =>
      toRow(granted ? 'APPEAL_GRANTED' : 'APPEAL_DECLINED', context, { decision_id: decisionId, by_id: by, words }),
    TrendModerated: ({ kind, name, removed }, context) =>
      toRow(removed ? 'TREND_REMOVED' : 'TREND_RESTORED', context, {
        by_id: context.user,
        ...(kind === 'post' ? { post_id: name } : { words: `#${name}` }),
      }),
    ThreadLocked: (lock, context) => ofStaffLock('THREAD_LOCKED', lock, context),
    ThreadUnlocked: (lock, context) => ofStaffLock('THREAD_UNLOCKED', lock, context),
    RoleGiven: ({ by }, context) => toRow('ROLE_GIVEN', context, { by_id: by }),
    RoleTaken: ({ by }, context) => toRow('ROLE_TAKEN', context, { by_id: by }),
    ResetLinkGiven: ({ by }, context) => toRow('RESET_LINK', context, { by_id: by }),
    AdmissionRecorded: ({ kind, by, count, until }, context) => toRow(kind, context, { by_id: by, people: count, until }),
    // The text is not copied, so that removing an announcement deletes it.
    AnnouncementSaved: ({ by, revision, endsAt }, context) =>
      toRow(revision === 1 ? 'ANNOUNCEMENT_PUBLISHED' : 'ANNOUNCEMENT_EDITED', context, { user_id: by, by_id: by, until: endsAt }),
    AnnouncementRemoved: ({ by }, context) => toRow('ANNOUNCEMENT_REMOVED', context, { user_id: by, by_id: by }),
    AccountSuspended: (_, context) => withoutDecision('DECISION', context, { measures: 'SUSPEND', decision_id: commandLineDecisionId }),
    AccountRestored: (_, context) => withoutDecision('DECISION', context, { measures: 'RESTORE' }),
    PostDeleted: toDeletionRow,
    PostPurged: toDeletionRow,
    // A granted appeal has its own entry.
    PostRestored: ({ postId, authority, by = null }, context) =>
      authority === 'STAFF' ? fromCommandLine('POST_RESTORED', context, { post_id: postId, by_id: by }) : [],
    HandleChanged: ({ by }, context) =>
      by === undefined || by === context.user || by === serverKeyModerator
        ? []
        : toRow('HANDLE_CHANGED', context, { by_id: parseUserId(by) ?? null }),
    PasswordChanged: ({ byOperator }, context) => (byOperator ? fromCommandLine('PASSWORD_SET', context) : []),
    AccountDeleted: ({ byOperator }, context) => (byOperator ? fromCommandLine('ACCOUNT_DELETED', context) : []),
    // Here, `user_id` is the reporter.
    ReportClosed: ({ reportId }, context) => fromCommandLine('REPORT_CLOSED', context, { report_id: reportId }),
  },
  // Staff actions are retained, as reports are, so users cannot erase their record by deleting their account.
  removedBy: { AccountDeleted: (_, { user }) => ['NOTE', 'APPEAL'].map((kind) => ({ user_id: user, kind })) },
  onAccountDeletion: 'by-feature',
});

function toRow(kind: string, { user, time }: EventContext, fields?: Row) {
  const defaults = { by_id: null, decision_id: null, post_id: null, report_id: null, measures: '', rule: '', words: '', until: null };
  return { at: time, kind, user_id: user, people: null, manager_id: null, ...defaults, ...fields };
}

function ofStaffLock(kind: string, { authority, by, threadId }: ValuesOf<typeof lockFields>, context: EventContext) {
  return authority === 'STAFF' && by ? toRow(kind, context, { user_id: by, by_id: by, post_id: threadId }) : [];
}

/** A removal never comes from the command line, even if a repair or a recovery has written its two events in separate commits. */
function toDeletionRow({ postId, byOperator, restorable }: Omit<PostDeleted, 'type'>, context: EventContext) {
  return byOperator && !restorable ? fromCommandLine('DECISION', context, { measures: 'DELETE', post_id: postId }) : [];
}

/** An event from the command line is the first of its commit. A later one is the effect of a decision, which has its own entry. */
function fromCommandLine(kind: string, context: EventContext, fields?: Row) {
  return context.place % limits.eventsPerCommitMax === 0 ? toRow(kind, context, fields) : [];
}

/** A server key suspends or restores a channel without a decision. `ChannelModerated` then begins the commit, so this event is its second. */
function withoutDecision(kind: string, context: EventContext, fields: Row) {
  if (!isChannelId(context.user)) return fromCommandLine(kind, context, fields);
  return context.place % limits.eventsPerCommitMax === 1 ? toRow(kind, context, fields) : [];
}
