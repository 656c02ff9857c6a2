import { table } from '../../projections/tables/table.ts';

/** When moderators did something about somebody: for a while such a person is not suggested. */
export const sanctions = table({
  name: 'sanctions',
  columns: {
    user_id: 'uuid not null',
    decision_id: 'text not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    decided_at: 'bigint not null',
  },
  key: ['user_id', 'decision_id'],
  addedBy: {
    ModerationDecided: ({ decisionId, measures }, { user, time }) =>
      measures.length === 0 ? [] : { user_id: user, decision_id: decisionId, decided_at: time },
  },
  removedBy: {
    AppealAnswered: ({ decisionId, granted }, { user }) => (granted ? { user_id: user, decision_id: decisionId } : []),
    AccountDeleted: (_, { user }) => ({ user_id: user }),
  },
});
