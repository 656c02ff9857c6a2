import type { DomainEvent } from '../../../../events/event-types.ts';
import { PostItem } from './post-item.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { filterEventTypes } from '../../../graph/filters/events.ts';
import { followedTagEventTypes } from '../../../graph/followed-tags/events.ts';
import { publicTagsOf } from '../../../content/posts/parts.ts';
import { changesOldEntries, type EnrichedEvent } from '../log/events.ts';
import { Reset } from './items.ts';
import { otherUserOf, changesAccount } from '../../../model/live/account-events.ts';
import type { FeedEvent } from '../../../model/live/watchers.ts';
import { changesDomainBlocks } from '../../../graph/domain-blocks/events.ts';
import type { PostCreated } from '../../../content/posts/events.ts';
import { withEveryoneTag } from '../../../../text/tags.ts';
import { isPublic } from '../../../content/posts/details.ts';

/** An event with the items that it may deliver. `ItemLoader` adds those that need a query. */
export interface DeliveryEvent extends FeedEvent, Pick<EnrichedEvent, 'deleted'> {
  readonly items: FeedItem[];
}

/** The same keys as in `Entry.tagKeys`, before the post is loaded. */
const followedTagsOf = (post: PostCreated): string[] =>
  withEveryoneTag(publicTagsOf(post), isPublic(post.details) && !post.details?.remote && !post.inReplyTo);

export function toDeliveryEvents(enriched: readonly EnrichedEvent[]): DeliveryEvent[] {
  const events = enriched.map(toDeliveryEvent);
  // Thousands of posts can be restored or narrowed at once, and one reset after the last of them covers all.
  const lastRestorations = new Map(
    events.flatMap((each) => (changesOldEntries(each.event) ? [[each.event.channelId, each] as const] : [])),
  );
  for (const { items, position } of lastRestorations.values()) items.push(new Reset(position));
  return events;
}

function toDeliveryEvent({ event, user, position, posted, deleted }: EnrichedEvent): DeliveryEvent {
  const items: FeedItem[] = [];
  if (posted !== undefined)
    items.push(
      Object.assign(
        new PostItem(posted),
        event.type === 'PostCreated' && { tags: followedTagsOf(event), channelAuthorId: posted.ownerId === user ? undefined : user },
      ),
    );
  else if (otherUserOf(event) !== undefined || changesAccount(event) || changesPreferences(event) || event.type === 'PostEdited')
    items.push(new Reset(position));
  return { event, user, position, items, deleted };
}

/** Whether the event changes muted words, followed hashtags or blocked domains. */
export const changesPreferences = (event: DomainEvent): boolean =>
  filterEventTypes.includes(event.type) || followedTagEventTypes.includes(event.type) || changesDomainBlocks(event);
