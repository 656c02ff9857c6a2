import { readModelTable } from '../../model/declarations/table.ts';
import { commandLineDecisionId } from './events.ts';

/** Temporary limits and suspensions that have not expired yet. */
export const temporaryMeasures = readModelTable({
  name: 'terms',
  columns: {
    user_id: 'uuid not null',
    measure: 'text not null',
    place: 'bigint not null',
    decision_id: 'text not null',
    // Milliseconds since the epoch.
    until: 'bigint not null',
  },
  key: ['user_id', 'measure'],
  addedBy: {
    ModerationDecided: ({ decisionId, measures, until }, { user }) =>
      measures
        .filter((measure) => until !== null && (measure === 'LIMIT' || measure === 'SUSPEND'))
        .map((measure) => ({ user_id: user, measure, decision_id: decisionId, until })),
  },
  removedBy: {
    ModerationDecided: ({ measures }, { user }) => measures.map((measure) => ({ user_id: user, measure })),
    MeasuresEnded: ({ decisionId }, { user }) => ({ user_id: user, decision_id: decisionId }),
    AccountUnlimited: (_, { user }) => ({ user_id: user, measure: 'LIMIT' }),
    AccountRestored: (_, { user }) => ({ user_id: user, measure: 'SUSPEND' }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** Undecided appeals. Their text is in the moderation record, at the same log position. */
export const openAppeals = readModelTable({
  name: 'open_appeals',
  columns: { user_id: 'uuid not null', decision_id: 'text not null', place: 'bigint not null' },
  key: ['user_id', 'decision_id'],
  indexes: { open_appeals_by_place: '(place)' },
  addedBy: { AppealMade: ({ decisionId }, { user }) => ({ user_id: user, decision_id: decisionId }) },
  removedBy: {
    AppealAnswered: ({ decisionId }, { user }) => ({ user_id: user, decision_id: decisionId }),
    AccountRestored: (_, { user }) => ({ user_id: user, decision_id: commandLineDecisionId }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** Accounts whose posts and notifications reach only their followers. */
export const limitations = readModelTable({
  name: 'limitations',
  columns: { user_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id'],
  addedBy: { AccountLimited: (_, { user }) => ({ user_id: user }) },
  removedBy: {
    AccountUnlimited: (_, { user }) => ({ user_id: user }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
