import type { LogId, UserId } from '../../../events/ids.ts';
import { readPage, readPages, type List, type Page, type PageRange } from '../../../projections/pages.ts';
import { hiddenFrom, isBlocked, type UserSql } from '../../visibility/accounts-sql.ts';
import { entryRows } from '../../model/rows/entry-row.ts';
import { postColumns, postRow, type PostColumns, type PostRow } from '../../model/rows/post-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { isMeantFor, canViewPost } from '../../visibility/sql.ts';
import { plainArray, textArray, type Queryable } from '../../../projections/postgres/database.ts';
import { selectCommunityPosts } from '../../content/remote-community-posts/queries.ts';
import { hasMedia, isTopLevel } from '../../content/posts/tables.ts';
import { postTagKeys } from '../../content/posts/tagged-sql.ts';
import { readPagesWithHistory, readPageWithHistory, type ListWithHistory } from '../../content/posts/history-pages.ts';
import { isShownInChannel } from './channel-rule.ts';
import type { PostFilter } from './filters/filter.ts';
import { bindFilter, selectMatchingHistory, selectMatchingPosts, unfiltered } from './filters/sql.ts';
import { selectChannelHistoryOf, selectChannelPostsOf, type ChannelPostsOf } from './profile-channels.ts';
import { publicEntriesSql, publicVariantOf, type PublicFilter } from './scope.ts';
import { isAuthorsHistory, isChannelsHistory, isInChannel, isOnAuthorsTimeline } from '../../visibility/timelines-sql.ts';

// Each list selects entries of (place, post_id, reposted_by). `place` is the log position of the post, or of the repost, like or bookmark.

/** The entries that a profile timeline includes besides top-level posts. */
export interface ProfileFilter {
  /** `to-self`: only replies to the user's own posts. */
  readonly replies: boolean | 'to-self';
  readonly reposts: boolean;
  /** This and `tags` apply only to the user's own posts. */
  readonly onlyMedia?: boolean;
  /** The keys of the hashtags that a post must all have. */
  readonly tags?: readonly string[];
  /** Adds the user's posts that the pages of their channels show to the viewer. */
  readonly includesChannels?: boolean;
}

/** `$3` is the viewer, or null for an anonymous one. */
const publicTimeline = (filter: PublicFilter): List => ({
  name: `public-timeline ${publicVariantOf(filter)}`,
  schema: live,
  with: `${hiddenFrom('$3::uuid')},`,
  entries: (condition) => publicEntriesSql(filter, '$3::uuid', condition),
});

export function readPublicTimeline(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  range: PageRange,
  filter: PublicFilter = { scope: 'LOCAL' },
): Promise<Page<PostRow>> {
  return readPage(db, logId, publicTimeline(filter), entryRows, range, [viewer]);
}

/** An SQL condition on a row of `posts`: the viewer sees it on the profile of `owner`. `$5` has the filter's tags, if any. */
function isOnProfile(viewer: UserSql, owner: UserSql, { replies, onlyMedia, tags }: ProfileFilter): string {
  const isWanted = replies === 'to-self' ? `(${isTopLevel} or parent_author_id = author_id)` : replies ? 'true' : isTopLevel;
  const hasTags = tags?.length ? `tag_keys is not null and ${postTagKeys} @> $5::text[]` : 'true';
  return `author_id = ${owner} and ${isMeantFor(viewer)} and ${isWanted} and ${onlyMedia ? hasMedia : true} and ${hasTags}`;
}

function channelPostsOf(viewer: UserSql, author: UserSql, filter: ProfileFilter): ChannelPostsOf {
  const { replies, onlyMedia = false } = filter;
  return { viewer, author, replies: replies !== false, onlyMedia, shows: isOnProfile(viewer, author, filter) };
}

const variantOf = ({ replies, reposts, onlyMedia, tags, includesChannels }: ProfileFilter): string =>
  `${replies}${reposts ? ' reposts' : ''}${onlyMedia ? ' media' : ''}${tags?.length ? ' tags' : ''}${includesChannels ? ' channels' : ''}`;

/** Selects the posts and reposts of `owner` that the viewer may see. `showsOnProfile` has the same rule. */
export function profileEntriesSql(viewer: UserSql, owner: UserSql, filter: ProfileFilter, condition: string): string {
  const own = `select place, id as post_id, null::uuid as reposted_by from ${live}.posts
    where ${isOnAuthorsTimeline} and ${isOnProfile(viewer, owner, filter)} and ${condition}`;
  const reposted = `select place, post_id, user_id from ${live}.reposts
    where user_id = ${owner} and in_timelines and exists (select from ${live}.posts where posts.id = post_id and ${canViewPost(viewer)}) and ${condition}`;
  const inChannels = filter.includesChannels ? [selectChannelPostsOf(channelPostsOf(viewer, owner, filter), condition)] : [];
  const all = [own, ...(filter.reposts ? [reposted] : []), ...inChannels].map((source) => `(${source})`).join(' union all ');
  return `select * from (${all}) entries where not ${isBlocked(viewer, owner)} and ${condition}`;
}

const profile = (filter: ProfileFilter): List => ({
  name: `user-timelines ${variantOf(filter)}`,
  schema: live,
  entries: (condition) => profileEntriesSql('$4::uuid', 'owner.id', filter, condition),
  // The posts in channels are sorted into the others, which reads each source up to its limit. That limit must therefore be close to the page size.
  ...(filter.includesChannels && { page: ({ condition }) => profileEntriesSql('$4::uuid', 'owner.id', filter, condition) }),
});

/** Returns one page per user, in the same order. */
export function readUserTimelines(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  users: readonly UserId[],
  filter: ProfileFilter,
  range: PageRange,
): Promise<Page<PostRow>[]> {
  const ownValues = filter.tags?.length ? [viewer, textArray(filter.tags)] : [viewer];
  return readPagesWithHistory(db, logId, range, {
    listCount: users.length,
    regular: (part) => readPages(db, logId, profile(filter), entryRows, part, users, ownValues),
    async history(part) {
      const { variant, within, orderBy, limit, values } = part;
      const inChannels = filter.includesChannels
        ? `union all (${selectChannelHistoryOf(channelPostsOf('$4::uuid', 'owner.id', filter), part)})`
        : '';
      const found = await db.query<PostColumns & { owner_id: UserId }>({
        name: `user-history ${variantOf(filter)} ${variant}`,
        text: `
          select ${postColumns}, post.created_at, post.place, owner.id as owner_id
          from (select distinct unnest($3::uuid[]) as id) owner cross join lateral (
            (select * from ${live}.posts where ${isAuthorsHistory} and ${isOnProfile('$4::uuid', 'owner.id', filter)} and ${within} order by ${orderBy} limit ${limit})
            union all
            (select * from (${selectCommunityPosts('owner.id', within)}) posts
              where author_id <> owner.id and ${filter.reposts} and ${canViewPost('$4::uuid')} order by ${orderBy} limit ${limit})
            ${inChannels}
          ) post join ${live}.users on users.id = post.author_id
          where not ${isBlocked('$4::uuid', 'owner.id')} order by ${orderBy}`,
        values: [...values, plainArray(users), ...ownValues],
      });
      return users.map((user) => found.filter(({ owner_id }) => owner_id === user).map((columns) => postRow(logId, columns)));
    },
  });
}

/** The tabs of a channel's page. `all` includes replies. */
export type ChannelTab = 'threads' | 'all';

const isOnTab: Readonly<Record<ChannelTab, string>> = { threads: 'in_reply_to is null', all: 'true' };

/** Selects the entries on the page of a channel, without its history. The statement needs `hiddenFrom(viewer)`. */
export function channelEntriesSql(viewer: UserSql, channel: string, tab: ChannelTab, condition: string, filter = unfiltered): string {
  const shows = `${isInChannel(channel)} and ${isOnTab[tab]} and ${isShownInChannel(viewer)}`;
  return selectMatchingPosts(filter, { owner: channel, shows }, condition);
}

/** For an outsider, this examines every post of the channel, so check access first. */
export function readChannelTimeline(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  channel: UserId,
  tab: ChannelTab,
  range: PageRange,
  filter: PostFilter = {},
): Promise<Page<PostRow>> {
  const bound = bindFilter(filter, 5);
  const shows = `${isChannelsHistory} and channel_id = $4::uuid and ${isOnTab[tab]} and ${isShownInChannel('$3::uuid')}`;
  const list: ListWithHistory = {
    name: `channel-timeline ${tab}${bound.variant}`,
    schema: live,
    with: `${hiddenFrom('$3::uuid')},`,
    entries: (condition) => channelEntriesSql('$3::uuid', '$4::uuid', tab, condition, bound),
    history: ({ within, orderBy, limit }) =>
      selectMatchingHistory(bound, { owner: '$4::uuid', shows }, `${within} order by ${orderBy} limit ${limit}`),
  };
  return readPageWithHistory(db, logId, list, range, [viewer, channel, ...bound.values]);
}
