import { table } from '../../projections/tables/table.ts';

/** What users told the operators of others. Only operators read it, and nobody can empty it by leaving. */
export const reports = table({
  name: 'reports',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch, as is `closed_at`.
    reported_at: 'bigint not null',
    reporter_id: 'uuid not null',
    user_id: 'uuid not null',
    // Null where the user as a whole is reported.
    post_id: 'uuid',
    reason: 'text not null',
    closed_at: 'bigint',
  },
  key: ['id'],
  indexes: {
    reports_made_by: '(reporter_id)',
    reports_by_place: '((closed_at is not null), place desc)',
  },
  addedBy: {
    ReportMade: ({ reportId, userId, postId, reason }, { user, time }) => ({
      id: reportId,
      reported_at: time,
      reporter_id: user,
      user_id: userId,
      post_id: postId ?? null,
      reason,
      closed_at: null,
    }),
  },
  changedBy: {
    ReportClosed: ({ reportId }, { time }) => ({ id: reportId, closed_at: time }),
  },
});
