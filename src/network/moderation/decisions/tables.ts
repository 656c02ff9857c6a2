import { readModelTable } from '../../model/table.ts';
import { byCommandLine } from './events.ts';
import { limitations } from '../cases/limited.ts';
import { record } from '../record/table.ts';
import { moderators } from '../../identity/roles/table.ts';
import { profileChanges } from '../evidence/table.ts';

/** Limits and suspensions that have an end, until it has come. */
const terms = readModelTable({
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
    AccountUnlimited: (_, { user }) => ({ user_id: user, measure: 'LIMIT' }),
    AccountRestored: (_, { user }) => ({ user_id: user, measure: 'SUSPEND' }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** Appeals that wait for an answer. Their words stand in the record, at the same place. */
const openAppeals = readModelTable({
  name: 'open_appeals',
  columns: { user_id: 'uuid not null', decision_id: 'text not null', place: 'bigint not null' },
  key: ['user_id', 'decision_id'],
  addedBy: { AppealMade: ({ decisionId }, { user }) => ({ user_id: user, decision_id: decisionId }) },
  removedBy: {
    AppealAnswered: ({ decisionId }, { user }) => ({ user_id: user, decision_id: decisionId }),
    AccountRestored: (_, { user }) => ({ user_id: user, decision_id: byCommandLine }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

export const moderationTables = [moderators, limitations, terms, openAppeals, profileChanges, record];
