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
import type { PostFilter } from './filters/filter.ts';
import {
  bindFilter,
  selectMatchingPosts,
  selectMatchingReposts,
  selectWithBothTags,
  matchesFilterSql,
  unfiltered,
  type FilterSql,
} from './filters/sql.ts';
import { isInChannel, isOnAuthorsTimeline } from '../../visibility/timelines-sql.ts';

// The home timeline in SQL. rules.ts selects the same entries for memory and subscriptions. Whether an entry appears depends on the
// viewer's relationships, and never on other entries.
//
// Timelines are merged on read: the query takes each followee's newest entries from an index, picks the newest of those, and only then
// reads their rows. Its cost depends only on the number of followees.

/** The variants of a home timeline. */
export interface HomeOptions {
  /** Includes the viewer's own posts and reposts. The default is true. */
  readonly own?: boolean | undefined;
  /** Includes every reply in the viewer's channels, whomever it addresses. */
  readonly channelReplies?: boolean | undefined;
}

export interface HomeFilter extends HomeOptions, PostFilter {}

/** What a request without arguments gets. */
export const wholeHome: HomeFilter = { channelReplies: true };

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
export function ownerEntries(
  viewer: UserSql,
  condition: string,
  { own = true, channelReplies }: HomeOptions = {},
  filter = unfiltered,
): string {
  const from = own ? 'present' : `(select id from present where id <> ${viewer})`;
  const repostShows = `${passesHomeRules(viewer)} and not ${isWithheld(viewer, 'posts.author_id')} and not (
    reacted_at - posts.created_at < ${repostDedupWindowMs} and posts.author_id in (select id from known) and ${postShows(viewer)})`;
  const owner = 'owner.id';
  const isNotHidden = 'owner.id not in (select followee from hidden_reposters_and_channels)';
  const byUser = {
    owner,
    // Only the table of tags lists users and channels together.
    onlyIf: filter.tagSql ? `not ${isChannel(owner)}` : 'true',
    shows: `author_id = owner.id and ${isOnAuthorsTimeline} and ${isWantedInHome(viewer)}`,
  };
  const inChannel = {
    owner,
    onlyIf: `${isChannel(owner)} and ${isNotHidden}`,
    shows: `${isInChannel(owner)} and (${own} or author_id <> ${viewer}) and (${isWantedInHome(viewer, channelReplies)}
      and not ${isInactive('posts.author_id')} and not ${isWithheld(viewer, 'posts.author_id')}) is true`,
  };
  const reposted = { owner, onlyIf: `not ${isMutedOrBlocked(owner)} and ${isNotHidden}`, shows: repostShows };
  return `
    select newest.* from ${from} owner cross join lateral (
      (${selectMatchingPosts(filter, byUser, condition)})
      union all (${selectMatchingPosts(filter, inChannel, condition)})
      union all (${selectMatchingReposts(filter, reposted, condition)})
    ) newest`;
}

/** Selects the same entries as `ownerEntries`, plus the public posts that appear only because of a followed tag. */
export function homeEntries(viewer: UserSql, condition: string, options: HomeOptions = {}, filter = unfiltered): string {
  const shows = `${filter.repliesSql} and ${isListedFor(viewer)} and not (posts.author_id in (select id from known) and ${postShows(viewer)})`;
  return `${ownerEntries(viewer, condition, options, filter)}
    union all
    select distinct tagged.* from ${live}.followed_tags followed cross join lateral (${followedTagEntries(filter, shows, condition)}) tagged
    where followed.user_id = ${viewer}`;
}

function followedTagEntries(filter: FilterSql, shows: string, condition: string): string {
  const { onlyMedia, tagSql } = filter;
  const followsEveryone = `followed.tag = '${everyoneTag}'`;
  const matching = onlyMedia ? `has_media and ${condition}` : condition;
  if (tagSql)
    return `${selectWithBothTags(['followed.tag', tagSql], onlyMedia, shows, condition)}
      union all ${selectTaggedEntries(tagSql, `parent_author_id is null and ${shows}`, `${followsEveryone} and not wants_remote and ${matching}`)}`;
  return `${selectTaggedEntries('followed.tag', shows, matching)}
    union all (select place, id, null from ${live}.posts where ${followsEveryone} and ${matchesFilterSql(filter)}
      and ${isOnAuthorsTimeline} and remote is null and (parent_author_id is null and ${shows}) is true and ${condition})`;
}

function homeList(options: HomeOptions, filter: FilterSql): List {
  return {
    name: `home-timeline${options.own === false ? '-without-own' : ''}${options.channelReplies ? ' replies' : ''}${filter.variant}`,
    schema: live,
    with: `${homeCtes('$3')},`,
    entries: (condition) => homeEntries('$3', condition, options, filter),
    page: ({ condition, order, limit }) => `${homeEntries('$3', condition, options, filter)} order by place ${order} limit ${limit}`,
  };
}

export function readHomeTimeline(
  db: Queryable,
  logId: LogId,
  viewer: UserId,
  range: PageRange,
  filter: HomeFilter = {},
): Promise<Page<PostRow>> {
  const bound = bindFilter(filter, 4);
  return readPage(db, logId, homeList(filter, bound), entryRows, range, [viewer, ...bound.values]);
}
