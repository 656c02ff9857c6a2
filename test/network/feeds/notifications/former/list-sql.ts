import type { List, Order } from '../../../../../src/projections/pages.ts';
import { hadLeftThread, isNotificationSuppressed } from './thread-rules.ts';
import { hasMutedWord } from './filter-queries.ts';
import { hasChosen } from '../../../../../src/network/identity/privacy/table.ts';
import { live } from '../../../../../src/network/model/sql/live-schema.ts';
import { mergeByPlace } from '../../../../../src/network/model/sql/merge-by-place.ts';
import {
  blocksDomainOf,
  doesFollow,
  hiddenFrom,
  isMutedOrBlocked,
  isInactive,
  isLimited,
  type UserSql,
} from '../../../../../src/network/visibility/accounts-sql.ts';
import { isInAudience, isShutOutOfChannel } from '../../../../../src/network/visibility/sql.ts';
import { hasAcceptedSender } from '../../../../../src/network/feeds/notifications/accepted-senders.ts';
import { filterParameters, matchesFilter, type FilterSql } from '../../../../../src/network/feeds/notifications/filter.ts';
import { newPostsFor } from './new-posts.ts';
import { isRenewedRequest } from './repeated-requests.ts';
import { selectSources } from './sources-sql.ts';
import { requestsFor, selectChannelNotifications } from './of-channels-sql.ts';
import { showsRecordPost } from './of-records.ts';

/** Whose notifications a statement reads, and which of them. */
export interface ReaderSql {
  readonly recipient: UserSql;
  /** Returns the condition for a user who is hidden from the recipient. */
  readonly hides: (other: UserSql) => string;
  readonly filter: FilterSql;
  /** The kinds about channels make a statement much larger, so only the statements of clients that ask for them have their SQL. */
  readonly readsChannels?: boolean;
}

/** `$3` is the recipient. The statement needs `hiddenFrom('$3')`. */
export const oneReader: ReaderSql = {
  recipient: '$3',
  hides: (other) => `(${isMutedOrBlocked(other)} or ${isInactive(other)} or ${blocksDomainOf('$3', other)})`,
  filter: filterParameters,
};

export const notificationList = (readsChannels: boolean) =>
  ({
    name: readsChannels ? 'notifications with channels' : 'former notifications',
    schema: live,
    with: `${hiddenFrom('$3')},`,
    pageOfAnySize: (order, limit) => notificationsSql({ ...oneReader, readsChannels }, 'place < $1 and place > $2', order, limit),
  }) satisfies List;

/**
 * Selects (place, kind, actor, post_id, notified_at). `within` is a condition on `place`. The sources are merged before they are filtered, so
 * that the plan contains each rule only once. If you add a source or a rule, short-list-sql.ts must notice when it applies.
 */
export function notificationsSql(reader: ReaderSql, within: string, order: Order, limit: string): string {
  const { recipient, hides, filter, readsChannels } = reader;
  const nearest = `order by place ${order} limit ${limit}`;
  const isWanted = `(${filter.excluded} ? place::text) is not true and ${within}`;
  const scope = { recipient, filter, within, order };
  const sources = selectSources(scope);
  if (readsChannels) sources.push(selectChannelNotifications(scope));
  const requests = () => `union all select * from (${requestsFor(recipient, hides, isWanted, order, limit)}) requests
    where 'CHANNEL_REQUEST' = any(${filter.kinds}) and ${filter.includesOrdinary}`;
  // `is true` keeps the conditions in this order, and keeps them from becoming joins.
  return `select * from (
    (select place, kind, actor, post_id, notified_at from (${mergeByPlace(sources, order)}) event
      where (${isFromWantedActor(reader)} and ${passesRulesOfKind(recipient)}) is true ${nearest})
    union all
    select * from (${newPostsFor(recipient, hides, filter.actor, isWanted, order, limit)}) new_posts where 'POST' = any(${filter.kinds})
    ${readsChannels ? requests() : ''}
  ) events ${nearest}`;
}

/**
 * An SQL condition on the row `event` of a source. A limited account only notifies its own followers, and a channel's post only its readers.
 * The answer to the recipient's own invitation or request never counts as coming from a stranger.
 */
export function isFromWantedActor({ recipient, hides, filter }: ReaderSql): string {
  const isFollowed = doesFollow(recipient, 'event.actor');
  return `event.is_valid and ${matchesFilter(filter)} and not ${hides('event.actor')}
    and not (exists (select from ${live}.channels) and ${isShutOutOfChannel(recipient, 'event.post_id')}) and case
    when event.kind in ('EDIT', 'POLL') then true
    when starts_with(event.kind, 'CHANNEL_') and (event.kind <> 'CHANNEL_INVITATION' or event.actor = ${recipient}) then ${filter.includesOrdinary}
    when ${isLimited('event.actor')} then ${filter.includesOrdinary} and ${isFollowed}
    when ${filter.includesOrdinary} and not ${hasChosen(recipient, 'strangersApart')} then true
    when ${isFollowed} or ${hasAcceptedSender(recipient, 'event.actor')} then ${filter.includesOrdinary}
    else ${filter.includesStrangers} end`;
}

/** An SQL condition on the notification `event`: a post that addresses the recipient must also be meant for them. */
export const passesAudience = (recipient: UserSql): string => `(event.kind not in ('REPLY', 'CONVERSATION', 'QUOTE', 'MENTION')
  or (select ${isInAudience(recipient, 'notified')} from ${live}.posts notified where notified.id = event.post_id) is not false)`;

const passesRulesOfKind = (recipient: UserSql): string => `case event.kind
  when 'RECORD' then ${showsRecordPost(recipient)} and (event.post_id is null or not ${hadLeftThread(recipient, 'event.post_id', 'event.place')})
  when 'FOLLOW_REQUEST' then event.is_renewal = exists (select from ${live}.follow_requests request
    where (request.follower, request.followee) = (event.actor, ${recipient}) and ${isRenewedRequest} offset 0)
  else event.post_id is null or ${passesAudience(recipient)}
    and (event.kind in ('LIKE', 'REPOST') or not ${hasMutedWord(recipient, 'event.post_id')})
    and (event.kind in ('EDIT', 'POLL') or not ${isNotificationSuppressed(recipient, 'event.kind', 'event.post_id', 'event.place')}) end`;
