import type { LogId, UserId } from '../../../events/ids.ts';
import { readPage, readPages, type List, type Page, type PageRange } from '../../../projections/pages.ts';
import { hiddenFrom, isBlocked } from '../../visibility/accounts-sql.ts';
import { entryRows } from '../../model/entry-row.ts';
import { postColumns, postRow, type PostColumns, type PostRow } from '../../model/post-row.ts';
import { live } from '../../model/live-schema.ts';
import { isMeantFor, canViewPost, isListedFor } from '../../visibility/sql.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { selectGroupPosts } from '../../content/group-posts/queries.ts';
import { readPagesWithHistory } from './history-pages.ts';
import { publicEntriesSql, type TimelineScope } from './scope.ts';

// Each list selects entries of (place, post_id, reposted_by). `place` is the log position of the post, or of the repost, like or bookmark.

/** The entries that a profile timeline includes besides top-level posts. */
export interface ProfileFilter {
  /** `to-self`: only replies to the user's own posts. */
  readonly replies: boolean | 'to-self';
  readonly reposts: boolean;
}

/** `$3` is the viewer, or null for an anonymous one. */
const publicTimeline = (scope: TimelineScope): List => ({
  name: `public-timeline ${scope}`,
  schema: live,
  with: `${hiddenFrom('$3::uuid')},`,
  entries: (condition) => publicEntriesSql(scope, '$3::uuid', condition),
});

export function readPublicTimeline(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  range: PageRange,
  scope: TimelineScope = 'LOCAL',
): Promise<Page<PostRow>> {
  return readPage(db, logId, publicTimeline(scope), entryRows, range, [viewer]);
}

/** `$4` is the tag. */
const hashtagTimeline: List = {
  name: 'hashtag-timeline',
  schema: live,
  with: `${hiddenFrom('$3::uuid')},`,
  entries: (condition) => `
    select place, post_id, null::uuid as reposted_by from ${live}.hashtags
    where tag = $4 and exists (select from ${live}.posts where posts.id = post_id and ${isListedFor('$3::uuid')}) and ${condition}`,
};

export function readHashtagTimeline(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  tag: string,
  range: PageRange,
): Promise<Page<PostRow>> {
  return readPage(db, logId, hashtagTimeline, entryRows, range, [viewer, tag]);
}

/** An SQL condition on a row of `posts`: the viewer `$4` sees it on the profile of `owner`. */
function isOnProfile(replies: ProfileFilter['replies']): string {
  const isTopLevel = 'in_reply_to is null and not parent_unavailable';
  const isWanted = replies === 'to-self' ? `(${isTopLevel} or parent_author_id = author_id)` : replies ? 'true' : isTopLevel;
  return `author_id = owner.id and ${isMeantFor('$4::uuid')} and ${isWanted}`;
}

/** The posts and reposts of `owner` that the viewer `$4` may see. */
const profile = ({ replies, reposts }: ProfileFilter): List => ({
  name: `user-timelines ${replies}${reposts ? ' reposts' : ''}`,
  schema: live,
  entries(condition) {
    const own = `select place, id as post_id, null::uuid as reposted_by from ${live}.posts
      where not history and ${isOnProfile(replies)} and ${condition}`;
    const reposted = `select place, post_id, user_id from ${live}.reposts
      where user_id = owner.id and exists (select from ${live}.posts where posts.id = post_id and ${canViewPost('$4::uuid')})
        and ${condition}`;
    const all = reposts ? `(${own}) union all (${reposted})` : own;
    return `select * from (${all}) entries where not ${isBlocked('$4::uuid', 'owner.id')} and ${condition}`;
  },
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
  return readPagesWithHistory(db, logId, range, {
    listCount: users.length,
    regular: (part) => readPages(db, logId, profile(filter), entryRows, part, users, [viewer]),
    async history({ variant, within, orderBy, limit, values }) {
      const found = await db.query<PostColumns & { owner_id: UserId }>({
        name: `user-history ${filter.replies} ${filter.reposts} ${variant}`,
        text: `
          select ${postColumns}, post.created_at, post.place, owner.id as owner_id
          from (select distinct unnest($3::uuid[]) as id) owner cross join lateral (
            (select * from ${live}.posts where history and ${isOnProfile(filter.replies)} and ${within} order by ${orderBy} limit ${limit})
            union all
            (select * from (${selectGroupPosts('owner.id', within)}) posts
              where author_id <> owner.id and ${filter.reposts} and ${canViewPost('$4::uuid')} order by ${orderBy} limit ${limit})
          ) post join ${live}.users on users.id = post.author_id
          where not ${isBlocked('$4::uuid', 'owner.id')} order by ${orderBy}`,
        values: [...values, plainArray(users), viewer],
      });
      return users.map((user) => found.filter(({ owner_id }) => owner_id === user).map((columns) => postRow(logId, columns)));
    },
  });
}
