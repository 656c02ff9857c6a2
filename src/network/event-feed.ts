import type { EventType } from '../events/event-types.ts';
import { emptyPublicEvent, type PublicEvent } from './model/declarations/public-event.ts';
import { features } from './registry.ts';
import { EventFeed, type FeedPorts } from './integration/event-feed/feed.ts';
import { isClaimEvent } from './identity/handles/from-log.ts';

/** Every event that other programs can read. */
export const publicEvents: readonly PublicEvent[] = features.flatMap((feature) => feature.publicEvents ?? []);

/** Only the command line sets `internal`, because its user can read the log anyway. */
export function openEventFeed(ports: FeedPorts, { internal = false } = {}): EventFeed {
  return new EventFeed(ports, internal ? [...publicEvents, ...internalEvents()] : publicEvents);
}

/** Names the private events. A claim is left out, because it is not an action of the user in whose stream it is. */
function internalEvents(): PublicEvent[] {
  return features
    .filter(({ hidesEvents }) => !hidesEvents)
    .flatMap(({ events = {} }) => Object.keys(events) as EventType[])
    .filter((type) => !isClaimEvent(type) && !publicEvents.some(({ from }) => from === type))
    .map((type) => emptyPublicEvent(`internal.${type}`, type, ''));
}
