import type { Order } from '../../../../../src/projections/pages.ts';
import { hasRequested } from '../../../../../src/network/graph/follow-requests/queries.ts';
import { live } from '../../../../../src/network/model/sql/live-schema.ts';
import { mergeByPlace } from '../../../../../src/network/model/sql/merge-by-place.ts';
import type { UserSql } from '../../../../../src/network/visibility/accounts-sql.ts';
import { isMeantFor } from '../../../../../src/network/visibility/sql.ts';
import type { FilterSql } from '../../../../../src/network/feeds/notifications/filter.ts';
import { storedKinds, type NotificationKind } from '../../../../../src/network/feeds/notifications/notification.ts';
import { wasNotifiedAt } from '../../../../../src/network/feeds/notifications/table.ts';
import { selectRecords } from './of-records.ts';

// Each source selects (place, kind, actor, post_id, notified_at, is_valid, is_renewal). It flags a row as invalid instead of skipping it,
// because a search for its next valid row could read far beyond the end of the page.

/** Which rows a statement needs from its sources. */
export interface SourceScope {
  readonly recipient: UserSql;
  readonly filter: FilterSql;
  /** A condition on `place`. */
  readonly within: string;
  readonly order: Order;
}

/** A source that the filter does not need is not executed. */
export function selectSources(scope: SourceScope): string[] {
  const { recipient, filter, within } = scope;
  const { kinds, actor } = filter;
  const wants = (kind: string) => `'${kind}' = any(${kinds})`;
  // A request's notification is stored as a follow. A few requests are looked up one by one, instead of searching all follows for them.
  const readsFollows = `(${wants('FOLLOW')} or ${wants('FOLLOW_REQUEST')} and ${hasRequests(recipient, 2)})`;
  const ofKind = (kind: (typeof storedKinds)[number]) => {
    const isWanted = kind === 'FOLLOW' ? readsFollows : wants(kind);
    return `${selectStored(recipient, kind === 'FOLLOW')} and kind = '${kind}' and ${isWanted} and ${actor} is null`;
  };
  const sources = [
    ...storedKinds.map(ofKind),
    // Without the subquery, PostgreSQL could prefer the index that has the order, and skip everyone else's notifications.
    `select * from (${selectStored(recipient, true)} and kind = any('{${storedKinds.join()}}') and actor = ${actor} offset 0) of_actor
      where ${actor} is not null`,
    `${selectMentions(recipient)} and ${wants('MENTION')}`,
    `${selectRecords(recipient, filter.excluded)} and ${wants('RECORD')}`,
    `${selectRequests(recipient)} and ${wants('FOLLOW_REQUEST')}`,
    `${selectFirstRequests(recipient)} and ${wants('FOLLOW_REQUEST')} and not ${readsFollows} and ${actor} is null`,
  ];
  return [...sources.map((source) => `${source} and ${within}`), selectPostUpdates(scope)];
}

/** Reads a table that holds several kinds, without passing over unwanted ones. It needs an index on (recipient, kind, place). */
export function selectWantedKinds(table: string, kinds: readonly NotificationKind[], scope: SourceScope): string {
  const { recipient, filter, within, order } = scope;
  const ofKind = (kind: NotificationKind) =>
    `select * from ${live}.${table} where recipient = ${recipient} and kind = '${kind}' and '${kind}' = any(${filter.kinds}) and ${within}`;
  return mergeByPlace(kinds.map(ofKind), order);
}

export const hasRequests = (recipient: UserSql, moreThan = 0): string =>
  `exists (select from ${live}.follow_requests where followee = ${recipient} offset ${moreThan})`;

export function selectStored(recipient: UserSql, mayBeFollow: boolean): string {
  const isRequest = `kind = 'FOLLOW' and ${hasRequests(recipient)} and ${hasRequested('notifications.actor', recipient)}`;
  const [kind, post] = mayBeFollow
    ? [`case when ${isRequest} then 'FOLLOW_REQUEST' else kind end`, `case kind when 'FOLLOW' then null else about end`]
    : ['kind', 'about'];
  return `select place, ${kind} as kind, actor, ${post} as post_id, notified_at, not undone as is_valid, false as is_renewal
    from ${live}.notifications where recipient = ${recipient}`;
}

/** Nobody is notified of their own mention. A reply or quote that also mentions the recipient counts only as that. */
export const selectMentions = (recipient: UserSql): string => `
  select place, 'MENTION', author_id, post_id, coalesce((select edited_at from ${live}.post_edits where post_edits.place = mentions.place), created_at),
    author_id <> ${recipient} and parent_author_id is distinct from ${recipient} and not ${wasNotifiedAt(recipient, 'mentions.place')}, false
  from ${live}.mentions cross join lateral (select author_id, parent_author_id, created_at from ${live}.posts where id = post_id offset 0) post
  where handle = (select handle from ${live}.users where id = ${recipient}) and not silent`;

/** The stored notifications of the pending requests. A repeated request keeps its first position, so no index has their order. */
const selectFirstRequests = (recipient: UserSql): string => `
  select place, 'FOLLOW_REQUEST', follower, null::uuid, notified_at, not undone, false
  from (select follower, followee from ${live}.follow_requests) request cross join lateral (select place, notified_at, undone
    from ${live}.notifications where (recipient, kind, actor, about) = (followee, 'FOLLOW', follower, follower) offset 0) original
  where followee = ${recipient}`;

/** Any request may be a renewed one. See repeated-requests.ts. */
const selectRequests = (recipient: UserSql): string =>
  `select place, 'FOLLOW_REQUEST', follower, null::uuid, followed_at, true, true from ${live}.follow_requests where followee = ${recipient}`;

/**
 * Edits and ended polls. There is one notification per post and kind, plus one for each rewording of a poll. An edit that mentions the
 * recipient counts as a mention instead. `is true` keeps PostgreSQL from looking for an earlier one in the index by kind.
 */
const selectPostUpdates = (scope: SourceScope): string => `
  select place, kind, actor, post_id, notified_at, (select ${isMeantFor(scope.recipient)} from ${live}.posts where posts.id = news.post_id)
    and not exists (select from ${live}.post_news first where (first.post_id, first.recipient) = (news.post_id, news.recipient)
      and (first.kind = news.kind) is true and (first.place, first.cause) < (news.place, news.cause) and news.cause not like '#%' offset 0)
    and not exists (select from ${live}.mentions join ${live}.users using (handle)
      where (mentions.post_id, mentions.place, users.id) = (news.post_id, news.place, news.recipient) offset 0), false
  from (${selectWantedKinds('post_news', ['EDIT', 'POLL'], scope)}) news`;
