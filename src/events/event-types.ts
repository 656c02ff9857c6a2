import type { RunId } from './ids.ts';
import type { RegisteredAs } from '../platform/registered.ts';

/** Stands in a user's stream: it happened to the owner of the stream. */
export type UserEvent = RegisteredAs<'event', never> | CommandNoted;
/** Stands in the stream `runs`. */
export type RunEvent = RunStarted | RunEnded;
export type DomainEvent = UserEvent | RunEvent;
export type EventType = DomainEvent['type'];

/** Every event that a log can hold: those of the application, and `engineEvents`. */
export type EventTypes = { readonly [Type in EventType]: EventDefinition<Extract<DomainEvent, { type: Type }>, readonly unknown[]> };

/** The events of a table of definitions. */
export type EventOf<Table> = Table[keyof Table] extends { fromFields(...fields: never[]): infer Event } ? Event : never;

/**
 * All that the system must know of one type of event. In the log, an event is an array of its fields, in an order that never changes.
 * Events are kept for ever: a changed shape gets the next `version`, and an upcaster from the version before.
 */
export interface EventDefinition<Event extends { readonly type: string }, Fields extends readonly unknown[]> {
  readonly version: number;
  /**
   * Since which generation of Starling a node can read this version: for a new one, the newest generation of all events plus one.
   * Nodes tell each other the generation that they know, and nobody writes an event that some node could not read.
   */
  readonly generation: number;
  /** Fields that say something about a person. They will be encrypted with a key per user: without the key, the user is forgotten. */
  readonly personal: readonly Exclude<keyof Event, 'type'>[];
  /**
   * An event that an older version can say as well is written as that one, so that nodes which know no newer one go on reading it. The fields
   * are the same, and `upcasters` take them as they are. Absent: every event needs the newest version.
   */
  oldest?(event: Event): { readonly version: number; readonly generation: number };
  toFields(event: Event): Fields;
  /** A cheap check that `toFields` can have made these fields. Ids and handles were checked when they were made. */
  fits(fields: readonly unknown[]): boolean;
  fromFields(fields: Fields): Event;
  /**
   * By older version: from its fields to those of the next version. Each says when that version was left, and why.
   * None is ever removed, since the log is never rewritten.
   */
  readonly upcasters?: { readonly [version: number]: (fields: readonly unknown[]) => readonly unknown[] };
}

/** Gives the definition back: it is there for its types. */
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

/** An event that is about one thing with an id, and says nothing else. */
export function eventAbout<Event extends { readonly type: string }>(
  type: Event['type'],
  field: Exclude<keyof Event, 'type'> & string,
  generation: number,
): EventDefinition<Event, [string]> {
  return {
    version: 1,
    generation,
    personal: [],
    toFields: (event) => [event[field] as string],
    fits: isOneId,
    fromFields: ([id]) => ({ type, [field]: id }) as unknown as Event,
  };
}

export function isOneId(fields: readonly unknown[]): boolean {
  return fields.length === 1 && isId(fields[0]);
}

export type RunStarted = { readonly type: 'RunStarted'; readonly runId: RunId; readonly label: string };
/** `endedAt`: milliseconds since the epoch; earlier than the event when a later start closed a silent run. */
export type RunEnded = { readonly type: 'RunEnded'; readonly runId: RunId; readonly endedAt: number };

/** What the engine writes by itself. */
export const engineEvents = {
  CommandNoted: bareEvent<CommandNoted>('CommandNoted', 1),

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

/** A command that was accepted and changed nothing; kept so that its id is remembered. */
export type CommandNoted = { readonly type: 'CommandNoted' };

/** An event whose name says all. */
export function bareEvent<Event extends { readonly type: string }>(type: Event['type'], generation: number) {
  return defineEvent<Event, []>({
    version: 1,
    generation,
    personal: [],
    toFields: () => [],
    fits: (fields) => fields.length === 0,
    fromFields: () => ({ type }) as Event,
  });
}
