import { engineEvents, type DomainEvent, type EventType, type EventTypes } from '../events/event-types.ts';
import { streamOwner, type StreamName } from '../events/ids.ts';
import type { EventEffect, EventEffects, EventsAffecting } from './model/declarations/event-effects.ts';
import { features } from './registry.ts';
import type { LossRule, Undoable } from './model/declarations/loss-rule.ts';
import type { AnyEvent, UndoRule } from './model/declarations/undo-rule.ts';

/** Every event that a log can hold. */
export const eventTypes: EventTypes = Object.assign({}, engineEvents, ...features.map(({ events }) => events));

type Traits = EventEffects & Undoable;

/** The engine does not know the network's traits, so its events get theirs here. */
const engineTraits: Record<keyof typeof engineEvents, Traits> = {
  CommandNoted: { affects: [], ifUndone: 'harmless' },
  EventErased: { affects: ['cache'], ifUndone: 'harmless' },
  RunStarted: { affects: ['cache'], ifUndone: 'harmless' },
  RunEnded: { affects: ['cache'], ifUndone: 'harmless' },
};

const traits: Readonly<Record<EventType, Traits>> = Object.assign({}, engineTraits, ...features.map(({ events }) => events));

export function undoRuleOf(event: DomainEvent, stream: StreamName): UndoRule {
  const rule = traits[event.type].ifUndone;
  return typeof rule === 'function' ? rule(event as AnyEvent, streamOwner(stream)) : rule;
}

export const lossRules: ReadonlyMap<string, LossRule> = new Map(
  Object.entries(traits).map(([type, { ifLost }]) => [type, ifLost ?? 'harmless']),
);

export const eventsAffecting: EventsAffecting = {
  cache: typesWith('cache'),
  sessions: typesWith('sessions'),
  timelines: typesWith('timelines'),
  subscriptions: typesWith('subscriptions', 'sessions', 'timelines'),
};

function typesWith(...effects: EventEffect[]): ReadonlySet<EventType> {
  const matching = Object.entries(traits).filter(([, { affects }]) => affects.some((effect) => effects.includes(effect)));
  return new Set(matching.map(([type]) => type as EventType));
}
