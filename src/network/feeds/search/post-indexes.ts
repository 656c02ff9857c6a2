import { live } from '../../model/sql/live-schema.ts';
import { isLimited } from '../../visibility/accounts-sql.ts';
import { isHiddenFromVisitor, passesHomeRules } from '../../visibility/sql.ts';
import { isInAnyChannel, isInChannel, isOnAuthorsTimeline, isOnChannelsTimeline } from '../../visibility/timelines-sql.ts';
import { accessKeysOf } from '../timelines/access-keys.ts';
import { isShownInChannel, mayListByAuthor } from '../timelines/channel-rule.ts';
import { searchSchema } from './projection.ts';
import { channelKeysSql } from './tables.ts';

// Where a search looks for posts, and which of them the viewer may find. In this SQL, `$1` and `$2` are the bounds of the page, and `$3` is
// the viewer.

export interface PostIndex {
  readonly table: string;
  /** Has the columns of `table`, and `created_at`. */
  readonly historyTable: string;
  /** A condition on a row of `historyTable`, which selects a part that has its own index by date. */
  readonly historyPart?: string;
  /** Common table expressions for the other fragments, each followed by a comma. */
  readonly with?: string;
  /** Selects this many of the newest rows of `posts` within the bounds, or fewer. They include every indexed post among them. */
  newest(count: number): string;
  /** A condition on a row of `table`, which skips posts that the viewer cannot find without reading them. */
  readonly isCandidate: string;
  /** A condition on a row of `posts`, which decides whether the viewer finds it. */
  readonly isSearchable: string;
}

/** The post is in the viewer's library, or replies to them. */
const involvesViewer = `posts.parent_author_id = $3::uuid
  ${['likes', 'reposts', 'bookmarks'].map((table) => `or exists (select from ${live}.${table} where (user_id, post_id) = ($3::uuid, posts.id) offset 0)`).join(' ')}
  or exists (select from ${live}.mentions join ${live}.users using (user_key) where post_id = posts.id and users.id = $3::uuid offset 0)`;

/** A remote author must have agreed to text search (FEP-5feb). Otherwise a post is found only by the members whom it involves. */
const hasConsent = `(posts.remote is null or (not ${isHiddenFromVisitor('$3::uuid', 'posts')}
  and (exists (select from ${live}.remote_actors where user_id = posts.author_id and is_indexable offset 0) or (${involvesViewer}) is true)))`;

const selectNewest = (condition: string): string =>
  `select * from ${live}.posts where ${condition} and place < $1 and place > $2 order by place desc`;

/** Local and remote posts have separate indexes. */
const newestOutsideChannels = [`${isOnAuthorsTimeline} and remote is null`, 'not history and remote is not null']
  .map((origin) => `(${selectNewest(origin)})`)
  .join(' union all ');

export const publicPosts: PostIndex = {
  table: `${searchSchema}.post_words`,
  historyTable: `${searchSchema}.history_words`,
  newest: (count) => `select * from (${newestOutsideChannels}) merged order by place desc limit ${count}`,
  // The first term identifies the author. `isSearchable` excludes the hidden accounts that were not preloaded.
  isCandidate: `words[1] not in (
    select '@' || id from preloaded_hidden union all select '@' || user_id from ${live}.absences where state <> 'gone'
    union all select '@' || user_id from ${live}.limitations where user_id is distinct from $3::uuid)`,
  // Posts of a limited account appear only in that account's own searches.
  isSearchable: `not posts.unlisted and ${passesHomeRules('$3::uuid')}
    and (not ${isLimited('posts.author_id')} or posts.author_id = $3::uuid) and ${hasConsent}`,
};

const viewersKeys = '(select keys from viewers_keys)::uuid[]';

export const postsInReadableChannels: PostIndex = {
  table: `${searchSchema}.channel_words`,
  historyTable: `${searchSchema}.channel_history_words`,
  with: `viewers_keys as materialized (select ${accessKeysOf('$3::uuid')} as keys),`,
  newest: (count) =>
    `select * from (${selectNewest(isOnChannelsTimeline)} limit ${count}) newest where in_open_channel or channel_id = any(${viewersKeys}) order by place desc offset 0`,
  isCandidate: `${channelKeysSql} && ${viewersKeys}`,
  isSearchable: `${isInAnyChannel} and ${isShownInChannel('$3::uuid')}`,
};

/** For an outsider, this examines every match in the channel, so check access first. */
export const postsInChannel = (channel: string): PostIndex => ({
  table: `${searchSchema}.channel_words`,
  historyTable: `${searchSchema}.channel_history_words`,
  historyPart: `channel_id = ${channel}`,
  newest: (count) => `${selectNewest(isInChannel(channel))} limit ${count}`,
  isCandidate: `${channelKeysSql} @> array[${channel}]`,
  isSearchable: `posts.channel_id = ${channel} and ${isShownInChannel('$3::uuid')}`,
});

/** For a search by author, which would otherwise give any visitor a private account's posts in open channels as a second profile. */
export const withoutPrivateStrangers = (index: PostIndex): PostIndex => ({
  ...index,
  isSearchable: `${index.isSearchable} and ${mayListByAuthor('$3::uuid', 'posts.author_id', 'posts.channel_id')}`,
});
