import { limits } from '../../../config/limits.ts';
import { readModelTable } from '../../model/table.ts';
import type { EventContext, Row } from '../../../projections/tables/table.ts';
import { byCommandLine } from '../decisions/events.ts';

/** Every staff action, whether it came from an API or from the command line. */
export const record = readModelTable({
  name: 'mod_record',
  columns: {
    place: 'bigint not null',
    // Milliseconds since the epoch, as is `until`.
    at: 'bigint not null',
    // A `RecordKind` of the schema.
    kind: 'text not null',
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
  },
  key: ['place'],
  indexes: { mod_record_by_user: '(user_id, place)' },
  addedBy: {
    ModerationDecided: ({ decisionId, by, postId, measures, rule, words, until }, about) =>
      entry('DECISION', about, { decision_id: decisionId, by_id: by, post_id: postId, measures: measures.join(' '), rule, words, until }),
    MeasuresEnded: ({ decisionId }, about) => entry('ENDED', about, { decision_id: decisionId }),
    NoteMade: ({ by, words }, about) => entry('NOTE', about, { by_id: by, words }),
    AppealMade: ({ decisionId, words }, about) => entry('APPEAL', about, { decision_id: decisionId, words }),
    AppealAnswered: ({ decisionId, by, granted, words }, about) =>
      entry(granted ? 'APPEAL_GRANTED' : 'APPEAL_DECLINED', about, { decision_id: decisionId, by_id: by, words }),
    RoleGiven: ({ by }, about) => entry('ROLE_GIVEN', about, { by_id: by }),
    RoleTaken: ({ by }, about) => entry('ROLE_TAKEN', about, { by_id: by }),
    ResetLinkGiven: ({ by }, about) => entry('RESET_LINK', about, { by_id: by }),
    AdmissionRecorded: ({ kind, by, count, until }, about) => entry(kind, about, { by_id: by, people: count, until }),
    AccountSuspended: (_, about) => fromCommandLine('DECISION', about, { measures: 'SUSPEND', decision_id: byCommandLine }),
    AccountRestored: (_, about) => fromCommandLine('DECISION', about, { measures: 'RESTORE' }),
    PostDeleted: ({ postId, byOperator }, about) =>
      byOperator ? fromCommandLine('DECISION', about, { measures: 'DELETE', post_id: postId }) : [],
    PasswordChanged: ({ byOperator }, about) => (byOperator ? fromCommandLine('PASSWORD_SET', about) : []),
    AccountDeleted: ({ byOperator }, about) => (byOperator ? fromCommandLine('ACCOUNT_DELETED', about) : []),
    // Here, `user_id` is the reporter.
    ReportClosed: ({ reportId }, about) => fromCommandLine('REPORT_CLOSED', about, { report_id: reportId }),
  },
  // Staff actions are retained, as reports are, so users cannot erase their record by deleting their account.
  removedBy: { AccountDeleted: (_, { user }) => ['NOTE', 'APPEAL'].map((kind) => ({ user_id: user, kind })) },
  onAccountDeletion: 'by-feature',
});

function entry(kind: string, { user, time }: EventContext, fields?: Row) {
  const defaults = { by_id: null, decision_id: null, post_id: null, report_id: null, measures: '', rule: '', words: '', until: null };
  return { at: time, kind, user_id: user, people: null, ...defaults, ...fields };
}

/** An event from the command line is the first of its commit. A later one is the effect of a decision, which has its own entry. */
function fromCommandLine(kind: string, about: EventContext, fields?: Row) {
  return about.place % limits.eventsPerCommitMax === 0 ? entry(kind, about, fields) : [];
}
