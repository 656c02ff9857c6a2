import type { UserId } from '../../../../events/ids.ts';
import { tagKeysOf } from '../../../../text/tags.ts';
import { ownerOf } from '../../../content/posts/details.ts';
import type { PostContent } from '../../../content/posts/events.ts';
import { createdAtOf } from '../../../content/posts/history.ts';
import { hasMedia } from '../../../content/posts/tables.ts';
import { postTagKeys } from '../../../content/posts/tagged-sql.ts';
import { readModelTable } from '../../../model/declarations/table.ts';
import { isInAnyChannel } from '../../../visibility/timelines-sql.ts';
import { ifFollowersOnly } from '../../../content/narrowing/events.ts';

// These tables let a filtered timeline read only the entries that match. They say nothing about who may read a post.

function toRows({ postId, text, details }: PostContent, author: UserId, time: { readonly history: boolean; readonly created_at: number }) {
  const [owner_id, has_media] = [ownerOf(details, author), Boolean(details?.media?.length)];
  return tagKeysOf(text, details?.topics).map((tag) => ({ tag, post_id: postId, owner_id, has_media, ...time }));
}

/** The hashtags and topics of posts of every audience. It has the history of channels and of remote users, because only that can be filtered. */
export const ownerTags = readModelTable({
  name: 'owner_tags',
  columns: {
    tag: 'text collate "C" not null',
    post_id: 'uuid not null',
    // The post's channel, or else its author.
    owner_id: 'uuid not null',
    place: 'bigint not null',
    has_media: 'boolean not null',
    history: 'boolean not null',
    created_at: 'bigint not null',
  },
  key: ['post_id', 'tag'],
  indexes: {
    owner_tags_by_place: '(owner_id, tag, place) where not history',
    media_owner_tags_by_place: '(owner_id, tag, place) where not history and has_media',
    owner_tags_by_date: '(owner_id, tag, created_at, place) where history',
    media_owner_tags_by_date: '(owner_id, tag, created_at, place) where history and has_media',
  },
  addedBy: {
    PostCreated: (post, { user, time }) =>
      post.history && !post.details?.channel && !post.details?.remote
        ? []
        : toRows(post, user, { history: post.history !== undefined, created_at: createdAtOf(post, time) }),
    PostEdited: (edit, { user, time }) => toRows(edit, user, { history: false, created_at: time }),
  },
  // The tags of an edit get the position and the date of the original post.
  completedBy: `select tag, post_id, owner_id, posts.place, has_media, posts.history, posts.created_at
    from batch join schema.posts on posts.id = post_id where not posts.history or ${isInAnyChannel} or posts.remote is not null`,
  completedAfterLoad: 'place in (select place from schema.post_edits)',
  removedBy: { PostEdited: ({ postId }) => ({ post_id: postId }), PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
  onPostRemoval: { by: 'post_id' },
  onAccountDeletion: 'in-batches',
});

/** In `repost_tags`, every post with media also has this tag. */
export const mediaTag = '';

const everyReposter = '00000000-0000-0000-0000-000000000000';

const templateRow = (postId: string, userId: string) => ({
  post_id: postId,
  user_id: userId,
  tag: mediaTag,
  has_media: false,
  reacted_at: 0,
});

/** A repost can be recorded just after its post was removed, and must be found when the post returns. */
const postsWithRemoved = ['posts', 'hidden_posts'].map((table) => `select id, tag_keys, media from schema.${table}`).join(' union all ');

/**
 * The hashtags, topics and media of reposted posts. A repost's event does not have them, and an edit does not list the reposts, so each adds
 * one template row, which `completedBy` expands.
 */
export const repostTags = readModelTable({
  name: 'repost_tags',
  columns: {
    post_id: 'uuid not null',
    user_id: 'uuid not null',
    tag: 'text collate "C" not null',
    place: 'bigint not null',
    has_media: 'boolean not null',
    // As in `reposts`.
    reacted_at: 'bigint not null',
  },
  key: ['post_id', 'user_id', 'tag'],
  indexes: { repost_tags_by_place: '(user_id, tag, place)', media_repost_tags_by_place: '(user_id, tag, place) where has_media' },
  addedBy: {
    PostReposted: ({ postId, history }, { user }) => (history ? [] : templateRow(postId, user)),
    PostEdited: ({ postId }) => templateRow(postId, everyReposter),
  },
  completedBy: `
    select post_id, user_id, tag, place, has_media, reposted.reacted_at from (
      select post_id, user_id, reposts.place, reposts.reacted_at from batch join schema.reposts using (post_id, user_id) where in_timelines
      union select post_id, reposts.user_id, reposts.place, reposts.reacted_at from batch join schema.reposts using (post_id)
        where batch.user_id = '${everyReposter}' and in_timelines
    ) reposted join (${postsWithRemoved}) posts on posts.id = post_id,
      lateral (select (${hasMedia}) is true as has_media) post,
      unnest(${postTagKeys} || case when has_media then array['${mediaTag}'] end) tag`,
  completedAfterLoad: 'true',
  removedBy: {
    PostEdited: ({ postId }) => ({ post_id: postId }),
    PostDeleted: ({ postId }) => ({ post_id: postId }),
    RepostUndone: ({ postId }, { user }) => ({ post_id: postId, user_id: user }),
    PostNarrowed: ifFollowersOnly((postId) => ({ post_id: postId })),
  },
  appendedByReplay: true,
  onAccountDeletion: 'in-batches',
});
