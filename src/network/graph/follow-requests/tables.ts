import type { ReadModelTable } from '../../model/table.ts';
import { readModelTable } from '../../model/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { rowsOfUser } from '../../identity/accounts/table.ts';
import { follows } from '../follows/table.ts';

// A wish to follow is one row: in `follow_requests` while it waits, otherwise in `follows`. It waits if it came after a lock that still holds, and no
// acceptance came after it. That compares places alone, so it does not matter where batches end. Rows move in the transaction of their batch.

const locks = readModelTable({
  name: 'locks',
  columns: { user_id: 'uuid not null', place: 'bigint not null', ended: 'bigint' },
  key: ['user_id', 'place'],
  indexes: { locks_ended: '(ended) where ended is not null' },
  addedBy: { AccountLocked: (_, { user }) => ({ user_id: user, ended: null }) },
  removedBy: { AccountUnlocked: rowsOfUser },
  // Gateways are behind the read model, and ask how it was.
  keepsRemovedIn: 'ended',
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** The last one of each follower. */
const acceptances = readModelTable({
  name: 'acceptances',
  columns: { followee: 'uuid not null', follower: 'uuid not null', place: 'bigint not null' },
  key: ['followee', 'follower'],
  indexes: { acceptances_of: '(follower)' },
  addedBy: { FollowerAccepted: ({ followerId }, { user }) => ({ followee: user, follower: followerId }) },
  unless: wasDeleted('new.follower'),
  removedBy: {
    FollowerAccepted: ({ followerId }, { user }) => ({ followee: user, follower: followerId }),
  },
  onAccountDeletion: { deleteBy: ['followee', 'follower'] },
});

const followRequests: ReadModelTable = {
  name: 'follow_requests',
  columns: follows.columns,
  key: follows.key,
  indexes: { follow_requests_by_place: '(followee, place)' },
  addedBy: {},
  removedBy: follows.removedBy!,
  onAccountDeletion: 'in-batches',
};

export const followRequestTables = [locks, acceptances, followRequests];
