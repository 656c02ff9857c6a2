import { readModelTable } from '../../model/declarations/table.ts';
import { isPublicOrUnlisted } from '../posts/details.ts';
import { notifiedParticipantsOf, rowsIfPostHas } from '../posts/parts.ts';
import { threadOf } from './rules.ts';
import { ifFollowersOnly } from '../narrowing/events.ts';

/** The parent and the thread of each reply. The parent may have been deleted. */
export const replies = readModelTable({
  name: 'replies',
  columns: {
    post_id: 'uuid not null',
    parent_id: 'uuid not null',
    place: 'bigint not null',
    // Null only until the end of a replay.
    thread_id: 'uuid',
    // The author, if the reply counts in rankings. A reply to oneself does not, nor does one that the parent's readers may be unable to read.
    replier_id: 'uuid',
  },
  key: ['post_id'],
  indexes: {
    replies_by_parent: '(parent_id, place)',
    replies_by_thread: '(thread_id, place)',
    repliers_by_parent: '(parent_id, replier_id) include (post_id) where replier_id is not null',
  },
  addedBy: {
    PostCreated: rowsIfPostHas(['parent'], ({ postId, details }, { user }, parent) => ({
      post_id: postId,
      parent_id: parent.postId,
      thread_id: null,
      replier_id: user !== parent.authorId && (isPublicOrUnlisted(details) || details?.channel) ? user : null,
    })),
  },
  completedBy: `select post_id, parent_id, place, ${threadOf('batch.post_id', 'schema')}, replier_id from batch`,
  completedAfterLoad: 'true',
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }), ReplyDetached: ({ postId }) => ({ post_id: postId }) },
  changedBy: { PostNarrowed: ifFollowersOnly((postId) => ({ post_id: postId, replier_id: null })) },
  appendedByReplay: true,
  countedIn: { 'posts.reply_count': 'parent_id', 'posts.thread_reply_count': 'thread_id' },
  onPostRemoval: { by: 'post_id', alsoWrittenBy: ['ReplyDetached', 'PostNarrowed'] },
  onAccountDeletion: 'in-batches',
});

/**
 * The tree structure of threads. Rows contain no user ids or text, and outlive their posts so that replies to a deleted post stay in place.
 */
const threadLinks = readModelTable({
  name: 'thread_links',
  columns: {
    post_id: 'uuid not null',
    parent_id: 'uuid not null',
    thread_id: 'uuid not null',
    place: 'bigint not null',
    closed: 'boolean not null',
    // It is no longer below its parent. The row stays, because its own replies inherit the thread's id from it.
    detached: 'boolean not null',
  },
  key: ['post_id'],
  indexes: { thread_links_by_parent: '(parent_id, place)', thread_links_by_thread: '(thread_id, place)' },
  addedBy: {
    PostCreated: rowsIfPostHas(['parent'], ({ postId, details }, _, parent) => ({
      post_id: postId,
      parent_id: parent.postId,
      thread_id: null,
      closed: !isPublicOrUnlisted(details),
      detached: false,
    })),
    DeletedReplyLinked: ({ postId, parentId, isRestricted }) => ({
      post_id: postId,
      parent_id: parentId,
      thread_id: null,
      closed: isRestricted,
      detached: false,
    }),
  },
  // Each reply inherits its parent's thread. Only parents at an earlier position count, so batch boundaries do not affect the result. The
  // batch is indexed as JSON, because a join would rescan it for each level of a deep thread. The parent's position is compared
  // outside `where`, so that only the primary key can serve the lookup.
  completedBy: `
    with recursive places as (select jsonb_object_agg(post_id, place) as by_post from batch),
    answers as (select jsonb_object_agg(parent_id, rows) as by_parent
      from (select parent_id, jsonb_agg(batch) as rows from batch group by parent_id) grouped),
    linked (post_id, parent_id, thread_id, place, closed, detached) as (
      select post_id, parent_id, coalesce(
          (select case when parent.place < batch.place then thread_id end from schema.thread_links parent where parent.post_id = batch.parent_id),
          parent_id), place, closed, detached
        from batch where coalesce(((select by_post from places) ->> parent_id::text)::bigint >= place, true)
      union all
      select reply.post_id, linked.post_id, linked.thread_id, reply.place, reply.closed, reply.detached
        from linked, jsonb_to_recordset((select by_parent from answers) -> linked.post_id::text) as reply (post_id uuid, place bigint, closed boolean, detached boolean)
        where reply.place > linked.place)
    select * from linked`,
  changedBy: {
    ReplyDetached: ({ postId }) => ({ post_id: postId, detached: true }),
    PostNarrowed: ifFollowersOnly((postId) => ({ post_id: postId, closed: true })),
  },
  onAccountDeletion: { keepBecause: 'it does not identify any user' },
});

/**
 * The users whom a reply addresses, besides its parent's author and its mentions. The next reply copies them into its event, so they must
 * be written in the same transaction as the post. Queries omit the users who have been deleted since.
 */
const replyAddressees = readModelTable({
  name: 'reply_addressees',
  columns: {
    post_id: 'uuid not null',
    place: 'bigint not null',
    // The user ids in `details.to`, except for the quoted author.
    participants: 'text[] not null',
    // Remains set after the quote is revoked.
    quoted_author_id: 'uuid',
  },
  key: ['post_id'],
  addedBy: {
    PostCreated: rowsIfPostHas(['addressees', 'quote'], (post, { user }) => {
      if (post.inReplyTo === undefined || post.history) return [];
      const quoted = post.details?.quote?.authorId ?? null;
      const participants = notifiedParticipantsOf(post, user).filter((other) => other !== quoted);
      return { post_id: post.postId, participants: participants.join(' '), quoted_author_id: quoted };
    }),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
  onAccountDeletion: 'in-batches',
});

/** The reply controls of a thread, each valid from its log position onward. Without a row, everyone can reply. */
const replyRules = readModelTable({
  name: 'answer_rules',
  columns: { thread_id: 'uuid not null', place: 'bigint not null', starter: 'uuid not null', rule: 'text not null' },
  key: ['thread_id', 'place'],
  addedBy: {
    PostCreated: rowsIfPostHas(['replyRule'], ({ postId }, { user }, rule) => ({ thread_id: postId, starter: user, rule })),
    AnswerRuleChanged: ({ postId, rule }, { user }) => ({ thread_id: postId, starter: user, rule }),
  },
  removedBy: { PostDeleted: ({ postId }) => ({ thread_id: postId }) },
  onPostRemoval: { by: 'thread_id' },
  onAccountDeletion: 'in-batches',
});

/** Each user's latest decision to hide or unhide a reply. */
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

export const threadTables = [threadLinks, replyAddressees, replyRules, hiddenReplies, leftThreads];
