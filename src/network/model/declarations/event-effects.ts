import type { EventType } from '../../../events/event-types.ts';

/**
 * What a gateway must bring up to date after an event, besides the tables.
 *
 * - `cache`: the event may change a post, a thread, a profile, a count or a reaction, which gateways cache. It discards the whole cache,
 *   unless `PageRows.apply` has a case for it. An event outside a user's stream always discards it.
 * - `sessions`: the event may end sessions of its user.
 * - `timelines`: the timeline index applies the event.
 * - `subscriptions`: open subscriptions need the event. They also receive those that affect sessions or timelines.
 */
export type EventEffect = 'cache' | 'sessions' | 'timelines' | 'subscriptions';

/** Every event of the network declares this beside its fields. */
export interface EventEffects {
  readonly affects: readonly EventEffect[];
}

/** The types of the events that have each effect. */
export type EventsAffecting = Readonly<Record<EventEffect, ReadonlySet<EventType>>>;
