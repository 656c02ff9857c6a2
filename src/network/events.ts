import { engineEvents, type EventType, type EventTypes } from '../events/event-types.ts';
import type { EventEffect, EventEffects, EventsAffecting } from './model/event-effects.ts';
import { features } from './registry.ts';

/** Every event that a log can hold. */
export const eventTypes: EventTypes = Object.assign({}, engineEvents, ...features.map(({ events }) => events));

/** The engine does not know the network's effects, so its events get theirs here. */
const engineEffects: Record<keyof typeof engineEvents, EventEffects> = {
  CommandNoted: { affects: [] },
  EventErased: { affects: ['cache'] },
  RunStarted: { affects: ['cache'] },
  RunEnded: { affects: ['cache'] },
};

type EffectsByType = Readonly<Record<string, EventEffects>>;

const declaredEffects: readonly EffectsByType[] = [engineEffects, ...features.map(({ events }): EffectsByType => events ?? {})];

export const eventsAffecting: EventsAffecting = {
  cache: typesWith('cache'),
  sessions: typesWith('sessions'),
  timelines: typesWith('timelines'),
  subscriptions: typesWith('subscriptions', 'sessions', 'timelines'),
};

function typesWith(...effects: EventEffect[]): ReadonlySet<EventType> {
  const matching = declaredEffects
    .flatMap((table) => Object.entries(table))
    .filter(([, { affects }]) => affects.some((effect) => effects.includes(effect)));
  return new Set(matching.map(([type]) => type as EventType));
}
