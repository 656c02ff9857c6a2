import { readModelTable, type ReadModelTable } from '../../model/declarations/table.ts';
import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { matchEventUser } from '../../identity/accounts/table.ts';
import { follows } from '../follows/table.ts';
import { unfollows } from './notification.ts';

// Each `UserFollowed` results in one row: in `follow_requests` while it is pending, and otherwise in `follows`. It is pending if the
// account was private at that position, has stayed private, and has not accepted the follower since. This compares only log positions, so
// batch boundaries do not affect the result. Rows move between the tables in their batch's transaction.

const locks = readModelTable({
  name: 'locks',
  columns: { user_id: 'uuid not null', place: 'bigint not null', ended: 'bigint' },
  key: ['user_id', 'place'],
  indexes: { locks_ended: '(ended) where ended is not null' },
  addedBy: { AccountLocked: (_, { user }) => ({ user_id: user, ended: null }) },
  removedBy: { AccountUnlocked: matchEventUser },
  // Gateways lag behind the read model, and need to know whether an account was private at an earlier position.
  keepsRemovedIn: 'ended',
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** The latest acceptance of each follower. */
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
  // The position and time of the request's notification, or null if it has none. See `notificationOfRequest`.
  columns: { ...follows.columns, notified_place: 'bigint', notified_at: 'bigint' },
  key: follows.key,
  indexes: { follow_requests_by_place: '(followee, place)', follow_requests_by_notification: '(followee, notified_place)' },
  addedBy: {},
  removedBy: follows.removedBy!,
  onAccountDeletion: 'in-batches',
};

export const followRequestTables = [locks, acceptances, unfollows, followRequests];
