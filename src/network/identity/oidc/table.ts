import { readModelTable } from '../../model/declarations/table.ts';
import { matchEventUser } from '../accounts/table.ts';

/** Links users to their identities at the identity provider. */
export const identities = readModelTable({
  name: 'identities',
  columns: { user_id: 'uuid not null', place: 'bigint not null', identity: 'text collate "C" not null' },
  key: ['user_id'],
  indexes: { identities_by_identity: '(identity)' },
  addedBy: { IdentityLinked: ({ identity }, { user }) => ({ user_id: user, identity }) },
  removedBy: { IdentityLinked: matchEventUser, IdentityUnlinked: matchEventUser },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
