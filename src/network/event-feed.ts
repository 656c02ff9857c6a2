import type { PublicEvent } from './model/public-event.ts';
import { features } from './registry.ts';
import { EventFeed } from './reporting/event-feed/feed.ts';
import type { FeedPorts } from './reporting/event-feed/feed.ts';

/** Every event that other programs can read. */
export const publicEvents: readonly PublicEvent[] = features.flatMap((feature) => feature.publicEvents ?? []);

export function openEventFeed(ports: FeedPorts): EventFeed {
  return new EventFeed(ports, publicEvents);
}
