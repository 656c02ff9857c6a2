import { table } from '../../projections/tables/table.ts';
import type { Measure } from '../moderation/events.ts';

const against: readonly Measure[] = ['WARN', 'DELETE', 'LIMIT', 'SUSPEND'];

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
      !measures.some((measure) => against.includes(measure)) ? [] : { user_id: user, decision_id: decisionId, decided_at: time },
  },
  removedBy: {
    AppealAnswered: ({ decisionId, granted }, { user }) => (granted ? { user_id: user, decision_id: decisionId } : []),
    AccountDeleted: (_, { user }) => ({ user_id: user }),
  },
});
