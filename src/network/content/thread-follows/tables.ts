import { readModelTable } from '../../model/declarations/table.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { EventContext } from '../../../projections/tables/table.ts';

const keyOf = ({ threadId }: { readonly threadId: PostId }, { user }: EventContext) => ({ user_id: user, thread_id: threadId });

/** When each user last stopped following a thread. */
const unfollowedThreads = readModelTable({
  name: 'unfollowed_threads',
  columns: { user_id: 'uuid not null', thread_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'thread_id'],
  addedBy: { ThreadUnfollowed: keyOf },
  removedBy: { ThreadUnfollowed: keyOf },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

/** A thread's first post can turn out to be a reply when it is imported. The position keeps that from affecting the rows of the same batch. */
const threadOfReply = `coalesce((select case when link.place = batch.place then link.thread_id end
  from schema.thread_links link where link.post_id = batch.thread_id), batch.thread_id)`;

/** The followers of each thread. A row remains if the post that caused it is deleted, or the user loses access to the thread. */
const followedThreads = readModelTable({
  name: 'followed_threads',
  columns: {
    user_id: 'uuid not null',
    thread_id: 'uuid not null',
    place: 'bigint not null',
    // See latest-replies.ts.
    latest_reply: 'bigint',
  },
  key: ['user_id', 'thread_id'],
  indexes: {
    followed_threads_by_thread: '(thread_id, user_id)',
    followed_threads_by_reply: '(user_id, latest_reply)',
    followed_threads_with_copy: '(thread_id) where latest_reply is not null',
  },
  addedBy: {
    ThreadFollowed: (event, context) => ({ ...keyOf(event, context), latest_reply: null }),
    PostCreated: ({ postId, details }, context) =>
      details?.channel ? { ...keyOf({ threadId: postId }, context), latest_reply: null } : [],
  },
  // A reply's row arrives with the reply's own id, so a later `ThreadUnfollowed` in the same batch has not canceled it.
  completedBy: `select user_id, thread_id, min(place), null::bigint
    from (select user_id, ${threadOfReply} as thread_id, place from batch offset 0) began
    where not exists (select from schema.unfollowed_threads ended
      where (ended.user_id, ended.thread_id) = (began.user_id, began.thread_id) and ended.place > began.place offset 0)
    group by 1, 2`,
  removedBy: { ThreadUnfollowed: keyOf },
  // `forgetDeletedFollowers` does it.
  onAccountDeletion: 'by-feature',
});

export const threadFollowTables = [unfollowedThreads, followedThreads];
