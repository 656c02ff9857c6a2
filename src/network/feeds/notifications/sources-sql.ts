import { hasRequested } from '../../graph/follow-requests/queries.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { isMeantFor } from '../../visibility/sql.ts';
import type { FilterSql } from './filter.ts';
import { storedKinds } from './notification.ts';
import { wasNotifiedAt } from './table.ts';
import { selectRecords } from './of-records.ts';

// Each source selects (place, kind, actor, post_id, notified_at, is_valid, is_renewal). It flags a row as invalid instead of skipping it,
// because a search for its next valid row could read far beyond the end of the page.

/** `within` is a condition on `place`. A source that the filter does not need is not executed. */
export function selectSources(recipient: UserSql, within: string, { kinds, actor }: FilterSql): string[] {
  const wants = (kind: string) => `'${kind}' = any(${kinds})`;
  const ofKind = (kind: (typeof storedKinds)[number]) => {
    const isWanted = kind === 'FOLLOW' ? `(${wants(kind)} or ${wants('FOLLOW_REQUEST')} and ${hasRequests(recipient)})` : wants(kind);
    return `${selectStored(recipient, kind === 'FOLLOW')} and kind = '${kind}' and ${isWanted} and ${actor} is null`;
  };
  return [
    ...storedKinds.map(ofKind),
    // Without the subquery, PostgreSQL could prefer the index that has the order, and skip everyone else's notifications.
    `select * from (${selectStored(recipient, true)} and kind = any('{${storedKinds.join()}}') and actor = ${actor} offset 0) of_actor
      where ${actor} is not null`,
    `${selectMentions(recipient)} and ${wants('MENTION')}`,
    `${selectRecords(recipient)} and ${wants('RECORD')}`,
    `${selectRequests(recipient)} and ${wants('FOLLOW_REQUEST')}`,
    `${selectPostUpdates(recipient)} and ${kinds} && '{EDIT,POLL}'`,
  ].map((source) => `${source} and ${within}`);
}

const hasRequests = (recipient: UserSql): string => `exists (select from ${live}.follow_requests where followee = ${recipient} offset 0)`;

export function selectStored(recipient: UserSql, mayBeFollow: boolean): string {
  const isRequest = `kind = 'FOLLOW' and ${hasRequests(recipient)} and ${hasRequested('notifications.actor', recipient)}`;
  const [kind, post] = mayBeFollow
    ? [`case when ${isRequest} then 'FOLLOW_REQUEST' else kind end`, `case kind when 'FOLLOW' then null else about end`]
    : ['kind', 'about'];
  return `select place, ${kind} as kind, actor, ${post} as post_id, notified_at, not undone as is_valid, false as is_renewal
    from ${live}.notifications where recipient = ${recipient}`;
}

/** Nobody is notified of their own mention. A reply or quote that also mentions the recipient counts only as that. */
const selectMentions = (recipient: UserSql): string => `
  select place, 'MENTION', author_id, post_id, coalesce((select edited_at from ${live}.post_edits where post_edits.place = mentions.place), created_at),
    author_id <> ${recipient} and parent_author_id is distinct from ${recipient} and not ${wasNotifiedAt(recipient, 'mentions.place')}, false
  from ${live}.mentions cross join lateral (select author_id, parent_author_id, created_at from ${live}.posts where id = post_id offset 0) post
  where handle = (select handle from ${live}.users where id = ${recipient}) and not silent`;

/** Any request may be a renewed one. See repeated-requests.ts. */
const selectRequests = (recipient: UserSql): string =>
  `select place, 'FOLLOW_REQUEST', follower, null::uuid, followed_at, true, true from ${live}.follow_requests where followee = ${recipient}`;

/**
 * Edits and ended polls. There is one notification per post and kind, plus one for each rewording of a poll. An edit that mentions the
 * recipient counts as a mention instead.
 */
const selectPostUpdates = (recipient: UserSql): string => `
  select place, kind, actor, post_id, notified_at, (select ${isMeantFor(recipient)} from ${live}.posts where posts.id = news.post_id)
    and not exists (select from ${live}.post_news first where (first.post_id, first.recipient, first.kind) = (news.post_id, news.recipient, news.kind)
      and (first.place, first.cause) < (news.place, news.cause) and news.cause not like '#%' offset 0)
    and not exists (select from ${live}.mentions join ${live}.users using (handle)
      where (mentions.post_id, mentions.place, users.id) = (news.post_id, news.place, news.recipient) offset 0), false
  from ${live}.post_news news where news.recipient = ${recipient}`;
