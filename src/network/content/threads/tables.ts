import { readModelTable } from '../../model/table.ts';
import { isOpen } from '../posts/details.ts';
import { rowsIfPostHas } from '../posts/parts.ts';

/** Which post answers which; the parent may be gone. */
export const replies = readModelTable({
  name: 'replies',
  columns: {
    post_id: 'uuid not null',
    parent_id: 'uuid not null',
    place: 'bigint not null',
  },
  key: ['post_id'],
  indexes: { replies_by_parent: '(parent_id, place)' },
  addedBy: {
    PostCreated: rowsIfPostHas(['parent'], ({ postId }, _, parent) => ({ post_id: postId, parent_id: parent.postId })),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
  countedIn: { 'posts.reply_count': 'parent_id' },
  onAccountDeletion: 'in-batches',
});

/** The shape of threads. It names no person and has no text, and stays when posts go: so what hangs below them keeps its place. */
const threadLinks = readModelTable({
  name: 'thread_links',
  columns: {
    post_id: 'uuid not null',
    parent_id: 'uuid not null',
    thread_id: 'uuid not null',
    place: 'bigint not null',
    closed: 'boolean not null',
  },
  key: ['post_id'],
  indexes: { thread_links_by_parent: '(parent_id, place)', thread_links_by_thread: '(thread_id, place)' },
  addedBy: {
    PostCreated: rowsIfPostHas(['parent'], ({ postId, details }, _, parent) => ({
      post_id: postId,
      parent_id: parent.postId,
      thread_id: null,
      closed: !isOpen(details),
    })),
  },
  // Each takes the thread of its parent. Only older parents count, so it does not matter where a batch ends.
  // The batch is looked up as JSON: a join would read all of it again for each level of a deep thread.
  completedBy: `
    with recursive places as (select jsonb_object_agg(post_id, place) as by_post from batch),
    answers as (select jsonb_object_agg(parent_id, rows) as by_parent
      from (select parent_id, jsonb_agg(batch) as rows from batch group by parent_id) grouped),
    linked (post_id, parent_id, thread_id, place, closed) as (
      select post_id, parent_id, coalesce(
          (select thread_id from schema.thread_links parent where parent.post_id = batch.parent_id and parent.place < batch.place), parent_id), place, closed
        from batch where coalesce(((select by_post from places) ->> parent_id::text)::bigint >= place, true)
      union all
      select answer.post_id, linked.post_id, linked.thread_id, answer.place, answer.closed
        from linked, jsonb_to_recordset((select by_parent from answers) -> linked.post_id::text) as answer (post_id uuid, place bigint, closed boolean)
        where answer.place > linked.place)
    select * from linked`,
  onAccountDeletion: { keepBecause: 'it names no user' },
});

/** Who may answer in a thread from a place of the log on. Without a row: everybody. */
const replyRules = readModelTable({
  name: 'answer_rules',
  columns: { thread_id: 'uuid not null', place: 'bigint not null', starter: 'uuid not null', rule: 'text not null' },
  key: ['thread_id', 'place'],
  addedBy: {
    PostCreated: rowsIfPostHas(['replyRule'], ({ postId }, { user }, rule) => ({ thread_id: postId, starter: user, rule })),
    AnswerRuleChanged: ({ postId, rule }, { user }) => ({ thread_id: postId, starter: user, rule }),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ thread_id: postId }) },
  onAccountDeletion: 'in-batches',
});

/** What somebody said last of an answer below their post. */
const hiddenReplies = readModelTable({
  name: 'hidden_answers',
  columns: { post_id: 'uuid not null', user_id: 'uuid not null', place: 'bigint not null', hides: 'boolean not null' },
  key: ['post_id', 'user_id'],
  indexes: { hidden_answers_by_user: '(user_id)' },
  addedBy: {
    AnswerHidden: ({ postId }, { user }) => ({ post_id: postId, user_id: user, hides: true }),
    AnswerUnhidden: ({ postId }, { user }) => ({ post_id: postId, user_id: user, hides: false }),
  },
  removedBy: {
    AnswerHidden: ({ postId }, { user }) => ({ post_id: postId, user_id: user }),
    AnswerUnhidden: ({ postId }, { user }) => ({ post_id: postId, user_id: user }),
    PostDeleted: ({ postId }) => ({ post_id: postId }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

const leftThreads = readModelTable({
  name: 'left_threads',
  columns: { user_id: 'uuid not null', thread_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'thread_id'],
  addedBy: { ThreadLeft: ({ postId }, { user }) => ({ user_id: user, thread_id: postId }) },
  removedBy: {
    ThreadRejoined: ({ postId }, { user }) => ({ user_id: user, thread_id: postId }),
  },
  onAccountDeletion: { deleteBy: ['user_id'] },
});

export const threadTables = [threadLinks, replyRules, hiddenReplies, leftThreads];
