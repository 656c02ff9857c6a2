import type { Order } from '../../../projections/pages.ts';
import { tagKeysOf } from '../../../text/tags.ts';
import type { PostContent } from '../../content/posts/events.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { live } from '../../model/sql/live-schema.ts';
import { mergeLists } from '../../model/sql/merge-lists.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { accessKeyOf, accessKeysOf } from './access-keys.ts';
import { isShownOutsideChannel } from './channel-rule.ts';

function toRows({ postId, text, details }: PostContent) {
  if (details?.channel === undefined) return [];
  const access_key = accessKeyOf(details.channel);
  return tagKeysOf(text, details.topics).map((tag) => ({ tag, post_id: postId, access_key }));
}

/** The hashtags and topics of posts in channels. They are kept out of `hashtags`, from which counts, suggestions and trends are read. */
export const channelHashtags = readModelTable({
  name: 'channel_hashtags',
  columns: { tag: 'text collate "C" not null', post_id: 'uuid not null', place: 'bigint not null', access_key: 'uuid not null' },
  key: ['post_id', 'tag'],
  indexes: { channel_hashtags_by_tag: '(access_key, tag, place)' },
  addedBy: { PostCreated: (post) => (post.history ? [] : toRows(post)), PostEdited: toRows },
  // The hashtags of an edit get the position of the original post.
  completedBy: 'select tag, post_id, posts.place, access_key from batch join schema.posts on posts.id = post_id where not posts.history',
  completedAfterLoad: 'place in (select place from schema.post_edits)',
  removedBy: { PostEdited: ({ postId }) => ({ post_id: postId }), PostDeleted: ({ postId }) => ({ post_id: postId }) },
  appendedByReplay: true,
  onPostRemoval: { by: 'post_id' },
  onAccountDeletion: 'in-batches',
});

const selectUses = (key: string, tag: string): string =>
  `select place from ${live}.channel_hashtags where access_key = ${key} and tag = ${tag}`;

const selectShownPost = (viewer: UserSql, place: string): string =>
  `select id from ${live}.posts where posts.place = ${place} and ${isShownOutsideChannel(viewer)} offset 0`;

/**
 * Selects the entries with a tag in the channels that the viewer can read. If `condition` ends with ORDER BY and LIMIT, those apply to each
 * access key separately. The statement needs `hiddenFrom(viewer)`.
 */
export const selectTaggedInChannels = (viewer: UserSql, tag: string, condition: string): string => `
  select shown.* from unnest(${accessKeysOf(viewer)}) wanted (key), lateral (
    select place, post.id as post_id, null::uuid as reposted_by
    from (${selectUses('wanted.key', tag)}) used, lateral (${selectShownPost(viewer, 'used.place')}) post where ${condition}) shown`;

/** Like `selectTaggedInChannels`, for a page between `$1` and `$2`. It costs one lookup per access key and one per entry, instead of a page per key. */
export function mergeTaggedInChannels(viewer: UserSql, tag: string, order: Order, limit: string): string {
  const lists = { keys: `select unnest(${accessKeysOf(viewer)}) as key`, places: (key: string) => selectUses(key, tag) };
  return `
    with recursive ${mergeLists(lists, 'place < $1 and place > $2', order)}
    select place, post.id as post_id, null::uuid as reposted_by from merged, lateral (${selectShownPost(viewer, 'merged.place')}) post
    limit ${limit}`;
}
