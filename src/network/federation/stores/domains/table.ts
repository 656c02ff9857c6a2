import { matchEventUser } from '../../../identity/accounts/table.ts';
import { readModelTable } from '../../../model/declarations/table.ts';

/** The accounts that are suspended or limited only because of a domain rule, or because their own server has suspended them. */
export const domainMeasures = readModelTable({
  name: 'domain_measures',
  columns: { user_id: 'uuid not null', place: 'bigint not null', measure: 'text not null' },
  key: ['user_id'],
  addedBy: { DomainMeasureApplied: ({ measure }, { user }) => (measure === 'none' ? [] : { user_id: user, measure }) },
  removedBy: {
    DomainMeasureApplied: matchEventUser,
    AccountRestored: (_, { user }) => ({ user_id: user, measure: 'suspend' }),
    ModerationDecided: ({ measures }, { user }) => measures.map((measure) => ({ user_id: user, measure: measure.toLowerCase() })),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
