import { readModelTable } from '../../model/declarations/table.ts';
import { reportOutcome } from '../decisions/events.ts';
import { isChannel } from '../../model/values/channel.ts';

/** Reports are retained when either user deletes their account. */
export const reports = readModelTable({
  name: 'reports',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch, as is `closed_at`.
    reported_at: 'bigint not null',
    reporter_id: 'uuid not null',
    // A user or a channel.
    user_id: 'uuid not null',
    // Null if the whole account is reported.
    post_id: 'uuid',
    // The versions of the post that the reporter could read. Null means all that existed.
    first_version: 'int',
    last_version: 'int',
    reason: 'text not null',
    // Who invited the reporter to the reported channel.
    invited_by: 'uuid',
    closed_at: 'bigint',
    closed_place: 'bigint',
    // A `ReportOutcome` of the schema.
    outcome: 'text not null',
  },
  key: ['id'],
  indexes: {
    reports_made_by: '(reporter_id)',
    reports_by_place: '((closed_at is not null), place desc)',
    open_channel_reports: `(place) where closed_at is null and ${isChannel('user_id')}`,
    reports_about: '(user_id, place)',
    reports_of_post: '(user_id, post_id)',
    open_reports_by_case: '(user_id, coalesce(post_id, user_id), place) where closed_at is null',
  },
  addedBy: {
    ReportMade: ({ reportId, userId, postId, versions, reason, invitedBy }, { user, time }) => ({
      id: reportId,
      reported_at: time,
      reporter_id: user,
      user_id: userId,
      post_id: postId ?? null,
      first_version: versions?.first ?? null,
      last_version: versions?.last ?? null,
      reason,
      invited_by: invitedBy ?? null,
      closed_at: null,
      closed_place: null,
      outcome: 'OPEN',
    }),
  },
  removedBy: { ReportPurged: ({ reportId }) => ({ id: reportId }) },
  changedBy: {
    ReportClosed: ({ reportId }, { time, place }) => ({ id: reportId, closed_at: time, closed_place: place, outcome: 'CLOSED' }),
    ModerationDecided: ({ reportIds, measures }, { time, place }) =>
      reportIds.map((id) => ({ id, closed_at: time, closed_place: place, outcome: reportOutcome(measures) })),
  },
  onAccountDeletion: { keepBecause: 'deleting an account must not remove reports' },
});
