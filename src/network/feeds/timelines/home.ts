import type { LogId, UserId } from '../../../events/ids.ts';
import { readPage } from '../../../projections/pages.ts';
import type { List, Page, PageRange } from '../../../projections/pages.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import type { PostRow } from '../../model/post-row.ts';
import { hiddenFrom, isMutedOrBlocked, isInactive } from '../../visibility/accounts-sql.ts';
import { passesMutesAndBlocks, passesFeedRules, isWithheld, isListedFor } from '../../visibility/sql.ts';
import { entryRows } from '../../model/entry-row.ts';
import { live } from '../../model/live-schema.ts';

// The home timeline in SQL. rules.ts selects the same entries for memory and subscriptions. Whether an entry appears depends on the
// viewer's relationships, and never on other entries. Followers-only posts need no check: the viewer follows every owner, and they cannot
// be reposted.
//
// Timelines are merged on read: the query takes each followee's newest entries from an index, picks the newest of those, and only then
// reads their rows. Its cost depends only on the number of followees.

/** A repost is left out if the same timeline showed the original less than this long before. */
export const freshMs = 24 * 3_600_000;

export const viewerAndFollowees = (viewer: string): string =>
  `select ${viewer}::uuid as id union all select followee from ${live}.follows where follower = ${viewer}`;

/**
 * Common table expressions for `homeEntries`. `viewer`: SQL of a user's id. `known`: SQL of the ids of all whose entries count.
 * `replyTargets`: SQL of the ids of the users whom a reply may address.
 */
export function homeWith(viewer: string, known = viewerAndFollowees(viewer), replyTargets = 'select id from known'): string {
  return `known as materialized (${known}),
    reply_targets as not materialized (${replyTargets}),
    present as materialized (select id from known where not ${isInactive('known.id')}),
    ${hiddenFrom(viewer)}`;
}

/** History never shows. Otherwise one's own posts always do. Those of others show if they reply to nobody, to their own author, or to a reply target. */
const postShows = (viewer: string): string => `
  not posts.history and (posts.author_id = ${viewer} or (
    (posts.parent_author_id is null or posts.parent_author_id = posts.author_id or posts.parent_author_id in (select id from reply_targets))
    and ${passesMutesAndBlocks(viewer)}))`;

/**
 * Entries (place, post_id, reposted_by) of each user in `from`. `condition`: on `place`; it may end with an order and a limit.
 */
export function entriesOfOwners(viewer: string, condition: string, from = 'present'): string {
  const repostShows = `${passesFeedRules(viewer)} and not ${isWithheld(viewer, 'posts.author_id')} and not (
    reacted_at - posts.created_at < ${freshMs} and posts.author_id in (select id from known) and ${postShows(viewer)})`;
  return `
    select newest.* from ${from} owner cross join lateral (
      (select place, id as post_id, null::uuid as reposted_by from ${live}.posts
        where author_id = owner.id and ${postShows(viewer)} and ${condition})
      union all
      (select place, post_id, user_id from ${live}.reposts
        where user_id = owner.id and not ${isMutedOrBlocked('owner.id')}
          and exists (select from ${live}.posts where posts.id = post_id and ${repostShows}) and ${condition})
    ) newest`;
}

/** The same, and the public posts that only a followed hashtag brings. */
export function homeEntries(viewer: string, condition: string, from?: string): string {
  const shows = `${isListedFor(viewer)} and not (posts.author_id in (select id from known) and ${postShows(viewer)})`;
  return `${entriesOfOwners(viewer, condition, from)}
    union all
    select distinct tagged.* from ${live}.followed_tags followed cross join lateral (
      select place, post_id, null::uuid from ${live}.hashtags
      where tag = followed.tag and exists (select from ${live}.posts where posts.id = post_id and ${shows} offset 0) and ${condition}
    ) tagged where followed.user_id = ${viewer}`;
}

function homeList(name: string, from?: string): List {
  return {
    name,
    schema: live,
    with: `${homeWith('$3')},`,
    entries: (condition) => homeEntries('$3', condition, from),
    page: ({ condition, order, limit }) => `${homeEntries('$3', condition, from)} order by place ${order} limit ${limit}`,
  };
}
const home = homeList('home-timeline');
const homeWithoutOwn = homeList('home-timeline-without-own', '(select id from present where id <> $3)');

export function readHomeTimeline(session: Session, logId: LogId, viewer: UserId, range: PageRange, own = true): Promise<Page<PostRow>> {
  return readPage(session, logId, own ? home : homeWithoutOwn, entryRows, range, [viewer]);
}
