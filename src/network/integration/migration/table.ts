import type { EventContext } from '../../../projections/tables/table.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import type { PostRemoved } from '../../content/removals/events.ts';

type Change = Pick<PostRemoved, 'postId' | 'silent'>;

const keyOf = ({ postId }: Change) => ({ post_id: postId });
const rowOf = (change: Change, { time }: EventContext) => (change.silent ? [] : { ...keyOf(change), changed_at: time });

/** When each post was last removed or restored, unless a migration did that. An older row must not undo it. */
export const removalChanges = readModelTable({
  name: 'removal_changes',
  columns: {
    post_id: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    changed_at: 'bigint not null',
  },
  key: ['post_id'],
  addedBy: {
    PostRemoved: rowOf,
    PostRestored: rowOf,
    // A deleted row takes a manager's removal over, which must not let the next live row undo it.
    DeletionDeferred: ({ postId, wasHidden }, context) => (postId && wasHidden ? rowOf({ postId }, context) : []),
  },
  removedBy: { PostRemoved: keyOf, PostRestored: keyOf },
  onAccountDeletion: { keepBecause: 'it does not identify any user' },
});
