import { live } from '../../model/sql/live-schema.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { storedKinds } from './notification.ts';
import { forEachKind, type Source, type SourceScope } from './source.ts';

/** The rows of the table `notifications`, as candidates. */
export const selectStored = (recipient: UserSql): string =>
  `select place, kind, actor, case when kind <> 'FOLLOW' then about end as post_id, notified_at, not undone as is_valid, null::json as details
    from ${live}.notifications where recipient = ${recipient}`;

/** The candidates that most pages consist of: follows, likes, reposts, replies, quotes and mentions. */
export function selectCommon(scope: SourceScope): string {
  const { recipient, filter, nearest } = scope;
  return `${forEachKind(scope, storedKinds, selectStored(recipient))} and ${filter.actor} is null
    union all ${nearest(`select place, 'MENTION', mentioned_by, post_id, mentioned_at, true, null::json from ${live}.mentions
      where ${isMentionOf(recipient)} and not silent and 'MENTION' = any(${filter.kinds})`)}`;
}

/** Replaces the stored kinds of `selectCommon` in a list of one actor's notifications. */
export const oneActorSource: Source = {
  kinds: storedKinds,
  hasRows: ({ filter }) => `${filter.actor} is not null`,
  // The subquery keeps PostgreSQL from preferring the index that has the order, and skipping everyone else's notifications.
  rows: ({ recipient, filter }) =>
    `${selectStored(recipient)} and kind = any('{${storedKinds.join()}}') and actor = ${filter.actor} offset 0`,
  isValid: () => 'event.is_valid',
};

/** An SQL condition: the event that caused the notification `event` also mentions the recipient, and counts as a mention instead. */
export const isAlsoMention = (recipient: UserSql): string =>
  `exists (select from ${live}.mentions where (post_id, place) = (event.post_id, event.place) and ${isMentionOf(recipient)} offset 0)`;

const isMentionOf = (recipient: UserSql): string => `handle = (select handle from ${live}.users where id = ${recipient})`;
