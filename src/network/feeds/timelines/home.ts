import type { LogId, UserId } from '../../../events/ids.ts';
import { readPage, type List, type Page, type PageRange } from '../../../projections/pages.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { allHiddenFrom, isMutedOrBlocked, isInactive, type UserSql } from '../../visibility/accounts-sql.ts';
import { passesMutesAndBlocks, passesHomeRules, isWithheld, isListedFor, isInAudienceAsFollower } from '../../visibility/sql.ts';
import { entryRows } from '../../model/rows/entry-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { selectTaggedEntries } from '../../content/posts/tagged-sql.ts';
import { selectHiddenRepostersAndChannels } from '../../graph/follow-options/queries.ts';
import { isChannel } from '../../model/values/channel.ts';
import { everyoneTag } from '../../../text/tags.ts';
import { isInChannel, isOnAuthorsTimeline } from '../../visibility/timelines-sql.ts';

// The home timeline in SQL. rules.ts selects the same entries for memory and subscriptions. Whether an entry appears depends on the
// viewer's relationships, and never on other entries.
//
// Timelines are merged on read: the query takes each followee's newest entries from an index, picks the newest of those, and only then
// reads their rows. Its cost depends only on the number of followees.

/** The variants of a home timeline. */
export interface HomeFilter {
  /** Includes the viewer's own posts and reposts. The default is true. */
  readonly own?: boolean | undefined;
  /** Includes every reply in the viewer's channels, whomever it addresses. */
  readonly channelReplies?: boolean | undefined;
}

/** A repost is omitted if the original is in the same timeline and is less than this much older. */
export const repostDedupWindowMs = 24 * 3_600_000;

export const viewerAndFollowees = (viewer: string): string =>
  `select ${viewer}::uuid as id union all select followee from ${live}.follows where follower = ${viewer}`;

/**
 * The common table expressions that `homeEntries` needs. All arguments are SQL: `viewer` is a user id, `owners` selects the users whose
 * entries the timeline shows (the CTE `known`), and `replyTargets` selects the users that a reply may address.
 */
export function homeCtes(viewer: string, owners = viewerAndFollowees(viewer), replyTargets = 'select id from known'): string {
  return `known as materialized (${owners}),
    reply_targets as not materialized (${replyTargets}),
    present as materialized (select id from known where not ${isInactive('known.id')}),
    hidden_reposters_and_channels as materialized (${selectHiddenRepostersAndChannels(viewer)}),
    ${allHiddenFrom(viewer)}`;
}

/**
 * History has no entry (but see fetched-posts.ts), and the viewer's other posts always do. Someone else's reply appears only if it addresses its own author
 * or a reply target.
 */
const postShows = (viewer: UserSql): string => `not posts.history and ${isWantedInHome(viewer)}`;

const passesReplyRule = `(posts.parent_author_id is null or posts.parent_author_id = posts.author_id or posts.parent_author_id in (select id from reply_targets))`;

export const isWantedInHome = (viewer: UserSql, allReplies = false): string => `
  (posts.author_id = ${viewer} or (${allReplies || passesReplyRule} and ${passesMutesAndBlocks(viewer)} and ${isInAudienceAsFollower(viewer)}))`;

/**
 * Selects the entries (place, post_id, reposted_by) of each user and channel in `known`. `condition` filters on `place`, and may end with
 * ORDER BY and LIMIT.
 */
export function ownerEntries(viewer: UserSql, condition: string, { own = true, channelReplies }: HomeFilter = {}): string {
  const from = own ? 'present' : `(select id from present where id <> ${viewer})`;
  const repostShows = `${passesHomeRules(viewer)} and not ${isWithheld(viewer, 'posts.author_id')} and not (
    reacted_at - posts.created_at < ${repostDedupWindowMs} and posts.author_id in (select id from known) and ${postShows(viewer)})`;
  return `
    select newest.* from ${from} owner cross join lateral (
      (select place, id as post_id, null::uuid as reposted_by from ${live}.posts
        where author_id = owner.id and ${isOnAuthorsTimeline} and ${isWantedInHome(viewer)} and ${condition})
      union all
      (select place, id, null from ${live}.posts
        where ${isChannel('owner.id')} and owner.id not in (select followee from hidden_reposters_and_channels) and ${isInChannel('owner.id')}
          and (${own} or author_id <> ${viewer}) and (${isWantedInHome(viewer, channelReplies)} and not ${isInactive('posts.author_id')}
          and not ${isWithheld(viewer, 'posts.author_id')}) is true and ${condition})
      union all
      (select place, post_id, user_id from ${live}.reposts
        where user_id = owner.id and in_timelines and not ${isMutedOrBlocked('owner.id')} and owner.id not in (select followee from hidden_reposters_and_channels)
          and exists (select from ${live}.posts where posts.id = post_id and ${repostShows}) and ${condition})
    ) newest`;
}

/** Selects the same entries as `ownerEntries`, plus the public posts that appear only because of a followed tag. */
export function homeEntries(viewer: UserSql, condition: string, filter: HomeFilter = {}): string {
  const shows = `${isListedFor(viewer)} and not (posts.author_id in (select id from known) and ${postShows(viewer)})`;
  return `${ownerEntries(viewer, condition, filter)}
    union all
    select distinct tagged.* from ${live}.followed_tags followed cross join lateral (
      ${selectTaggedEntries('followed.tag', shows, condition)}
      union all (select place, id, null from ${live}.posts where followed.tag = '${everyoneTag}'
        and ${isOnAuthorsTimeline} and remote is null and (parent_author_id is null and ${shows}) is true and ${condition})
    ) tagged
    where followed.user_id = ${viewer}`;
}

function homeList(filter: HomeFilter): List {
  return {
    name: `home-timeline${filter.own === false ? '-without-own' : ''}${filter.channelReplies ? ' replies' : ''}`,
    schema: live,
    with: `${homeCtes('$3')},`,
    entries: (condition) => homeEntries('$3', condition, filter),
    page: ({ condition, order, limit }) => `${homeEntries('$3', condition, filter)} order by place ${order} limit ${limit}`,
  };
}

export function readHomeTimeline(
  db: Queryable,
  logId: LogId,
  viewer: UserId,
  range: PageRange,
  filter: HomeFilter = {},
): Promise<Page<PostRow>> {
  return readPage(db, logId, homeList(filter), entryRows, range, [viewer]);
}
