import { tagKeysOf } from '../../../text/tags.ts';
import { isPublic } from '../../content/posts/details.ts';
import type { PostContent } from '../../content/posts/events.ts';
import type { HistoryRange } from '../../content/posts/history-pages.ts';
import { createdAtOf } from '../../content/posts/history.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { isListedFor } from '../../visibility/sql.ts';
import { accessKeyOf, accessKeysOf } from './access-keys.ts';
import { isShownOutsideChannel } from './channel-rule.ts';

/** The access key of public posts, which are in no channel. */
const publicKey = 'ffffffff-ffff-ffff-ffff-ffffffffffff';

function toRows({ postId, text, details }: PostContent, createdAt: number) {
  if (!details?.channel && !isPublic(details)) return [];
  const access_key = details?.channel ? accessKeyOf(details.channel) : publicKey;
  return tagKeysOf(text, details?.topics).map((tag) => ({ tag, post_id: postId, created_at: createdAt, access_key }));
}

/** The hashtags and topics of migrated history. Other history stays out, because any member or remote server can add it in bulk. */
export const historyHashtags = readModelTable({
  name: 'history_hashtags',
  columns: {
    tag: 'text collate "C" not null',
    post_id: 'uuid not null',
    place: 'bigint not null',
    created_at: 'bigint not null',
    access_key: 'uuid not null',
  },
  key: ['post_id', 'tag'],
  indexes: { history_hashtags_by_tag: '(access_key, tag, created_at, place)' },
  addedBy: {
    PostCreated: (post, { time }) => (post.history && post.details?.migratedId !== undefined ? toRows(post, createdAtOf(post, time)) : []),
    PostEdited: (edit, { time }) => toRows(edit, time),
  },
  // An edit does not say whether its post is migrated history. Its hashtags get the position and the date of that post.
  completedBy: `select tag, post_id, posts.place, posts.created_at, access_key from batch join schema.posts on posts.id = post_id
    where posts.history and posts.migrated_id is not null`,
  completedAfterLoad: 'place in (select place from schema.post_edits)',
  removedBy: {
    PostEdited: ({ postId }) => ({ post_id: postId }),
    PostDeleted: ({ postId }) => ({ post_id: postId }),
    PostNarrowed: ({ postId, channelId }) => (channelId ? [] : { post_id: postId }),
  },
  appendedByReplay: true,
  onPostRemoval: { by: 'post_id', alsoWrittenBy: ['PostNarrowed'] },
  onAccountDeletion: 'in-batches',
});

/** Selects the `post_id` of a page of history with a tag. It reads up to a page per access key. The statement needs `hiddenFrom(viewer)`. */
export function selectTaggedHistory(
  viewer: UserSql,
  tag: string,
  includesChannels: boolean,
  { within, orderBy, limit }: HistoryRange,
): string {
  const selectPage = (key: string, isShown: string) => `
    select post_id, created_at, place from ${live}.history_hashtags where access_key = ${key} and tag = ${tag} and ${within}
      and exists (select from ${live}.posts where posts.id = post_id and ${isShown} offset 0) order by ${orderBy} limit ${limit}`;
  const outsideChannels = selectPage(`'${publicKey}'`, isListedFor(viewer));
  if (!includesChannels) return outsideChannels;
  return `(${outsideChannels}) union all
    select shown.* from unnest(${accessKeysOf(viewer)}) wanted (key), lateral (${selectPage('wanted.key', isShownOutsideChannel(viewer))}) shown
    order by ${orderBy} limit ${limit}`;
}
