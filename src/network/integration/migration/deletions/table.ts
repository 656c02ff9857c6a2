import type { EventContext } from '../../../../projections/tables/table.ts';
import { readModelTable } from '../../../model/declarations/table.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { isDeleted } from '../../../visibility/accounts-sql.ts';

const matchPost = ({ postId }: { readonly postId: PostId }) => ({ id: postId });
const matchAccount = (_: unknown, { user }: EventContext) => ({ id: user });

/** The posts, users and channels that a row has deleted, and that a newer row can still restore. */
export const deferredDeletions = readModelTable({
  name: 'deferred_deletions',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    // Equal to `id` for a user or a channel.
    owner_id: 'uuid not null',
    // Both times are in milliseconds since the epoch.
    as_of: 'bigint not null',
    deferred_at: 'bigint not null',
  },
  key: ['id'],
  indexes: { deferred_deletions_by_owner: '(owner_id)', deferred_accounts_by_time: '(deferred_at) where id = owner_id' },
  addedBy: {
    DeletionDeferred: ({ asOf, postId }, { user, time }) => ({ id: postId ?? user, owner_id: user, as_of: asOf, deferred_at: time }),
  },
  removedBy: { PostRestored: matchPost, PostDeleted: matchPost, AccountRestored: matchAccount, DeletionCanceled: matchAccount },
  onAccountDeletion: { deleteBy: ['owner_id'] },
});

/** An SQL expression that is null unless the deletion is deferred. `id` is a column that is qualified by its table. */
export const deletedAsOf = (id: string): string =>
  `(select as_of::float8 from ${live}.deferred_deletions deferred where deferred.id = ${id})`;

/** An SQL condition: the user or channel is deleted, permanently or not. */
export const isGone = (id: string): string => `(${isDeleted(id)} or ${deletedAsOf(id)} is not null)`;
