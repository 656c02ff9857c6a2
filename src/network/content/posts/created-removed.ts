import type { DomainEvent } from '../../../events/event-types.ts';

/** Whether a commit migrates a post that is removed from the start. Code that passes events on without reading the tables must skip it. */
export const createsRemovedPost = (events: readonly DomainEvent[]): boolean =>
  events[0]?.type === 'PostCreated' && events[1]?.type === 'PostRemoved';
