import { userIdOf, type UserId } from '../../../../events/ids.ts';
import type { Handle } from '../../../../platform/handle.ts';
import type { PostCreated } from '../../../content/posts/events.ts';
import type { PostId } from '../../../model/post-id.ts';
import type { Position } from '../../../../events/position.ts';
import type { DomainEvent } from '../../../../events/event-types.ts';
import { PostItem } from './post-item.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { filterEventTypes } from '../../../graph/filters/events.ts';
import { followedTagEventTypes } from '../../../graph/followed-tags/events.ts';
import { publicTagsOf } from '../../../content/posts/parts.ts';
import type { EnrichedEvent } from '../log/events.ts';
import { NotificationItem, Reset } from './items.ts';
import { otherUserOf, changesAccount } from '../../../model/live/account-events.ts';
import type { FeedEvent } from '../../../model/live/watchers.ts';
import { mayNotifyFollowers } from '../../notifications/new-posts.ts';
import { mentionedHandles } from '../../../content/posts/details.ts';
import { changesDomainBlocks } from '../../../graph/domain-blocks/events.ts';

/** An event with the items that it may deliver. `ItemLoader` adds those that need a query. */
export interface DeliveryEvent extends FeedEvent, Pick<EnrichedEvent, 'deleted'> {
  /** A new post about which some followers may have asked to be notified. */
  readonly notifiesFollowers?: boolean;
  readonly items: FeedItem[];
}

export function toDeliveryEvent(
  { event, user, position, time, posted, request, deleted, hasFollowersToNotify = true }: EnrichedEvent,
  namespace: string,
): DeliveryEvent {
  const items: FeedItem[] = createNotificationItems(request ?? event, user, position, namespace);
  if (posted !== undefined)
    items.unshift(Object.assign(new PostItem(posted), event.type === 'PostCreated' && { tags: publicTagsOf(event) }));
  else if (otherUserOf(event) !== undefined || changesAccount(event) || changesPreferences(event)) items.unshift(new Reset(position));
  else if (event.type === 'PostEdited') items.push(new Reset(position));
  return { event, user, position, items, deleted, notifiesFollowers: hasFollowersToNotify && mayNotifyFollowers(event, user, time) };
}

/** Candidate notifications. The read model decides which of them exist. */
function createNotificationItems(event: DomainEvent, userId: UserId, position: Position, namespace: string): NotificationItem[] {
  const notify = (recipients: readonly UserId[], postId: PostId | null) =>
    recipients.flatMap((recipient) => (recipient === userId ? [] : [new NotificationItem(recipient, userId, postId, position)]));
  switch (event.type) {
    case 'UserFollowed':
      return notify([event.followeeId], null);
    case 'PostLiked':
    case 'PostReposted':
      return notify([event.authorId], event.postId);
    case 'PostCreated':
      return notify(addresseesOf(event, namespace), event.postId);
    default:
      return [];
  }
}

/** The users who are replied to, quoted, mentioned or part of the thread, each once. An imported post notifies nobody. */
export function addresseesOf({ text, inReplyTo, details, history }: PostCreated, namespace: string): UserId[] {
  if (history) return [];
  const mentioned = mentionedHandles({ text, details }).map((handle) => userIdOf(handle as Handle, namespace));
  return [
    ...new Set([
      ...(inReplyTo ? [inReplyTo.authorId] : []),
      ...(details?.quote ? [details.quote.authorId] : []),
      ...mentioned,
      ...(details?.to ?? []),
    ]),
  ];
}

/** Whether the event changes muted words, followed hashtags or blocked domains. */
export const changesPreferences = (event: DomainEvent): boolean =>
  filterEventTypes.includes(event.type) || followedTagEventTypes.includes(event.type) || changesDomainBlocks(event);
