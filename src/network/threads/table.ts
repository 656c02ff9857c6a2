import { table } from '../../projections/tables/table.ts';
import { isOpen } from '../posts/events.ts';

/** Which post answers which; the parent may be gone. */
export const replies = table({
  name: 'replies',
  columns: {
    post_id: 'uuid not null',
    parent_id: 'uuid not null',
    place: 'bigint not null',
  },
  key: ['post_id'],
  indexes: { replies_by_parent: '(parent_id, place)' },
  addedBy: {
    PostCreated: ({ postId, inReplyTo }) => (inReplyTo === undefined ? [] : { post_id: postId, parent_id: inReplyTo.postId }),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
  countedIn: { 'posts.reply_count': 'parent_id' },
});

/** The shape of threads. It names no person and has no text, and stays when posts go: so what hangs below them keeps its place. */
const threadLinks = table({
  name: 'thread_links',
  columns: {
    post_id: 'uuid not null',
    parent_id: 'uuid not null',
    thread_id: 'uuid not null',
    place: 'bigint not null',
    closed: 'boolean not null',
  },
  key: ['post_id'],
  indexes: { thread_links_by_parent: '(parent_id, place)' },
  addedBy: {
    PostCreated: ({ postId, inReplyTo, details }) =>
      inReplyTo === undefined ? [] : { post_id: postId, parent_id: inReplyTo.postId, thread_id: null, closed: !isOpen(details) },
  },
  // Each takes the thread of its parent. Only older parents count, so it does not matter where a batch ends.
  completedBy: `
    with recursive linked (post_id, parent_id, thread_id, place, closed) as (
      select post_id, parent_id, coalesce(
          (select thread_id from schema.thread_links parent where parent.post_id = batch.parent_id and parent.place < batch.place), parent_id), place, closed
        from batch where not exists (select from batch parent where parent.post_id = batch.parent_id and parent.place < batch.place)
      union all
      select batch.post_id, batch.parent_id, linked.thread_id, batch.place, batch.closed
        from linked join batch on batch.parent_id = linked.post_id and batch.place > linked.place)
    select * from linked`,
});

/** Who may answer in a thread from a place of the log on. Without a row: everybody. */
const answerRules = table({
  name: 'answer_rules',
  columns: { thread_id: 'uuid not null', place: 'bigint not null', starter: 'uuid not null', rule: 'text not null' },
  key: ['thread_id', 'place'],
  addedBy: {
    PostCreated: ({ postId, details }, { user }) => (details?.answers ? { thread_id: postId, starter: user, rule: details.answers } : []),
    AnswerRuleChanged: ({ postId, rule }, { user }) => ({ thread_id: postId, starter: user, rule }),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ thread_id: postId }) },
});

/** What somebody said last of an answer below their post. */
const hiddenAnswers = table({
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
    AccountDeleted: (_, { user }) => ({ user_id: user }),
  },
});

const leftThreads = table({
  name: 'left_threads',
  columns: { user_id: 'uuid not null', thread_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'thread_id'],
  addedBy: { ThreadLeft: ({ postId }, { user }) => ({ user_id: user, thread_id: postId }) },
  removedBy: {
    ThreadRejoined: ({ postId }, { user }) => ({ user_id: user, thread_id: postId }),
    AccountDeleted: (_, { user }) => ({ user_id: user }),
  },
});

export const threadTables = [threadLinks, answerRules, hiddenAnswers, leftThreads];
