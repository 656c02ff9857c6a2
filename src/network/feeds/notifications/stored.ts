import { live } from '../../model/sql/live-schema.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { groupsThreads } from './filter.ts';
import { storedKinds } from './notification.ts';
import type { Source, SourceScope } from './source.ts';

/** The rows of the table `notifications`, as candidates. */
export const selectStored = (recipient: UserSql): string =>
  `select place, kind, actor, case when kind <> 'FOLLOW' then about end as post_id, notified_at, not undone as is_valid, null::json as details
    from ${live}.notifications where recipient = ${recipient}`;

/** The candidates that most pages consist of: follows, likes, reposts, replies, quotes and mentions. */
export function selectCommon(scope: SourceScope): string {
  const { recipient, filter, nearest } = scope;
  const parts = `case when chosen.kind in ('REPLY', 'CONVERSATION') and not ${groupsThreads(filter)} then '{f,t}' else '{f}' end::boolean[]`;
  return `select found.* from (select chosen.kind, unnest(${parts}) as is_channel_reply from unnest(${filter.kinds}) chosen (kind)
        where chosen.kind = any('{${storedKinds.join()}}') and ${filter.actor} is null and (${filter.excluded} ? chosen.kind) is not true) part
      cross join lateral ${nearest(`${selectStored(recipient)} and (kind, is_channel_reply) = (part.kind, part.is_channel_reply)`)} found
    union all ${nearest(`select place, 'MENTION', mentioned_by, post_id, mentioned_at, true, null::json from ${live}.mentions
      where ${isMentionOf(recipient)} and not silent and 'MENTION' = any(${filter.kinds})`)}`;
}

/** Replaces the stored kinds of `selectCommon` in a list of one actor's notifications. */
export const oneActorSource: Source = {
  kinds: storedKinds,
  hasRows: ({ filter }) => `${filter.actor} is not null`,
  // The subquery keeps PostgreSQL from preferring the index that has the order, and skipping everyone else's notifications.
  rows: ({ recipient, filter }) =>
    `${selectStored(recipient)} and kind = any('{${storedKinds.join()}}') and actor = ${filter.actor}
      and not (is_channel_reply and ${groupsThreads(filter)}) offset 0`,
  isValid: () => 'event.is_valid',
};

/** An SQL condition: the event that caused the notification `event` also mentions the recipient, and counts as a mention instead. */
export const isAlsoMention = (recipient: UserSql): string =>
  `exists (select from ${live}.mentions where (post_id, place) = (event.post_id, event.place) and ${isMentionOf(recipient)} offset 0)`;

const isMentionOf = (recipient: UserSql): string => `user_key = (select user_key from ${live}.users where id = ${recipient})`;
