import type { RunId } from './ids.ts';
import type { RegisteredAs } from '../platform/registered.ts';
import type { Redaction } from './redaction-rules.ts';

/** An event in a user's stream. Its subject is the user who owns the stream. */
export type UserEvent = RegisteredAs<'event', never> | CommandNoted | EventErased;
/** An event in the `runs` stream. */
export type RunEvent = RunStarted | RunEnded;
export type DomainEvent = UserEvent | RunEvent;
export type EventType = DomainEvent['type'];

/** The definitions of all events that a log can contain: the application's events plus `engineEvents`. */
export type EventTypes = { readonly [Type in EventType]: EventDefinition<Extract<DomainEvent, { type: Type }>, readonly unknown[]> };

/** The union of the event types in a table of definitions. */
export type EventOf<Table> = Table[keyof Table] extends { fromFields(...fields: never[]): infer Event } ? Event : never;

/**
 * Defines how an event type is stored. In the log, an event is an array of its fields in a fixed order.
 * Events are stored forever. To change an event's shape, increment `version` and add an upcaster from the previous version.
 */
export interface EventDefinition<Event extends { readonly type: string }, Fields extends readonly unknown[]> {
  readonly version: number;
  /**
   * The event generation that a node must support to read this version. For a new event or version, use the latest released generation
   * plus one.
   * Nodes advertise the generation that they support, and an event is not written until every node can read it.
   */
  readonly generation: number;
  /** The fields that contain personal data. `redaction` must cover each of them. */
  readonly personal: readonly Exclude<keyof Event, 'type'>[];
  /** How this event is erased, and whose content it ends. */
  readonly redaction?: Redaction<Event> | undefined;
  /**
   * Returns the oldest version that can represent this particular event. The event is written as that version, so that older nodes can
   * still read it. The fields must be the same in both versions, so the upcasters pass them through unchanged.
   * If this is omitted, every event is written as the latest version.
   */
  oldest?(event: Event): { readonly version: number; readonly generation: number };
  toFields(event: Event): Fields;
  /** A cheap check that the fields have the shape that `toFields` produces. Ids and handles were fully validated when they were created. */
  fits(fields: readonly unknown[]): boolean;
  fromFields(fields: Fields): Event;
  /**
   * Functions that convert the fields of an older version to the next version, keyed by the older version. Document when and why each
   * version was superseded. Never remove an upcaster, because old logs and backups still need it.
   */
  readonly upcasters?: { readonly [version: number]: (fields: readonly unknown[]) => readonly unknown[] };
}

/** Returns the definition unchanged. It exists only for type checking. */
export function defineEvent<Event extends { readonly type: string }, Fields extends readonly unknown[]>(
  definition: EventDefinition<Event, Fields>,
): EventDefinition<Event, Fields> {
  return definition;
}

export function isText(value: unknown): boolean {
  return typeof value === 'string';
}

export function isId(value: unknown): boolean {
  return typeof value === 'string' && value !== '';
}

/** Defines an event whose only field is an id. */
export function defineIdEvent<Event extends { readonly type: string }>(
  type: Event['type'],
  field: Exclude<keyof Event, 'type'> & string,
  generation: number,
  redaction?: Redaction<Event>,
): EventDefinition<Event, [string]> {
  return {
    version: 1,
    generation,
    personal: [],
    redaction,
    toFields: (event) => [event[field] as string],
    fits: isOneId,
    fromFields: ([id]) => ({ type, [field]: id }) as unknown as Event,
  };
}

export function isOneId(fields: readonly unknown[]): boolean {
  return fields.length === 1 && isId(fields[0]);
}

export type RunStarted = { readonly type: 'RunStarted'; readonly runId: RunId; readonly label: string };
/** `endedAt` is in milliseconds since the epoch. It is earlier than the commit time if an abandoned run was closed by a later start. */
export type RunEnded = { readonly type: 'RunEnded'; readonly runId: RunId; readonly endedAt: number };

/** The events that the engine itself writes. */
export const engineEvents = {
  CommandNoted: defineEmptyEvent<CommandNoted>('CommandNoted', 1),
  EventErased: defineIdEvent<EventErased>('EventErased', 'erasedType', 5),

  RunStarted: defineEvent<RunStarted, [RunId, string]>({
    version: 1,
    generation: 1,
    personal: [],
    toFields: (event) => [event.runId, event.label],
    fits: ([runId, label, ...rest]) => isId(runId) && isText(label) && rest.length === 0,
    fromFields: ([runId, label]) => ({ type: 'RunStarted', runId, label }),
  }),

  RunEnded: defineEvent<RunEnded, [RunId, number]>({
    version: 1,
    generation: 1,
    personal: [],
    toFields: (event) => [event.runId, event.endedAt],
    fits: ([runId, endedAt, ...rest]) => isId(runId) && Number.isFinite(endedAt) && rest.length === 0,
    fromFields: ([runId, endedAt]) => ({ type: 'RunEnded', runId, endedAt }),
  }),
};

/** Records a command that was accepted but changed nothing, so that a retry with the same id is still recognized. */
export type CommandNoted = { readonly type: 'CommandNoted' };

/** Takes the place of an erased event. Statistics count it as its former type, and other readers ignore it. */
export type EventErased = { readonly type: 'EventErased'; readonly erasedType: string };

/** Defines an event without fields. */
export function defineEmptyEvent<Event extends { readonly type: string }>(
  type: Event['type'],
  generation: number,
  redaction?: Redaction<Event>,
) {
  return defineEvent<Event, []>({
    version: 1,
    generation,
    personal: [],
    redaction,
    toFields: () => [],
    fits: (fields) => fields.length === 0,
    fromFields: () => ({ type }) as Event,
  });
}
