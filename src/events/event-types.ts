import { createCodec, field, isId, type Fields, type Typed } from './fields.ts';
import { parseRunId } from './ids.ts';
import type { RegisteredAs } from '../platform/registered.ts';
import type { FieldOf, Redaction } from './redaction-rules.ts';

export { isId, isText } from './fields.ts';

/** An event in a user's stream. Its subject is the user who owns the stream. */
export type UserEvent = RegisteredAs<'event', never> | CommandNoted | EventErased;
/** An event in the `runs` stream. */
export type RunEvent = RunStarted | RunEnded;
export type DomainEvent = UserEvent | RunEvent;
export type EventType = DomainEvent['type'];

/** The definitions of all events that a log can contain: the application's events plus `engineEvents`. */
export type EventTypes = { readonly [Type in EventType]: EventDefinition<Extract<DomainEvent, { type: Type }>, readonly unknown[]> };

/** The event with this name in a table of definitions. Without a name, it is the union of all of them. */
export type EventOf<Table, Name extends keyof Table = keyof Table> = Table[Name] extends { fromFields(...fields: never[]): infer Event }
  ? Event
  : never;

/** What the application requires each of its events to declare, in addition to how it is stored. */
type EventTraits = RegisteredAs<'eventTraits', unknown>;

/**
 * Defines how an event type is stored. In the log, an event is an array of its fields in a fixed order.
 * Events are stored forever. To change an event's shape, increment `version` and add an upcaster from the previous version.
 */
export interface EventDefinition<Event extends { readonly type: string }, Stored extends readonly unknown[]> {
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
  toFields(event: Event): Stored;
  /** A cheap check that the fields have the shape that `toFields` produces. Ids and handles were fully validated when they were created. */
  fits(fields: readonly unknown[]): boolean;
  fromFields(fields: Stored): Event;
  /**
   * Functions that convert the fields of an older version to the next version, keyed by the older version. Document when and why each
   * version was superseded. Never remove an upcaster, because old logs and backups still need it.
   */
  readonly upcasters?: { readonly [version: number]: (fields: readonly unknown[]) => readonly unknown[] };
}

/** An event type whose codec follows from its fields. */
type EventDeclaration<Type extends string, Declared extends Fields> = {
  /** The fields are stored in this order, so never reorder them. */
  readonly fields: Declared;
  /** Defaults to 1. */
  readonly version?: number;
} & NoInfer<Pick<EventDefinition<Typed<Type, Declared>, never>, 'generation' | 'redaction' | 'oldest' | 'upcasters'>>;

type DeclaredEvent<Type extends string, Declared extends Fields> = EventDefinition<Typed<Type, Declared>, readonly unknown[]> & {
  readonly fields: Declared;
};

/** Defines an event by its fields, from which its TypeScript type, its codec and the list of its personal fields follow. */
export function defineEvent<const Type extends string, Declared extends Fields>(
  type: Type,
  declaration: EventDeclaration<Type, Declared> & EventTraits,
): NoInfer<DeclaredEvent<Type, Declared>> & EventTraits;
/** Defines an event with a handwritten codec, for a stored form that is not a plain list of its fields. */
export function defineEvent<Event extends { readonly type: string }, Stored extends readonly unknown[]>(
  definition: EventDefinition<Event, Stored> & EventTraits,
): EventDefinition<Event, Stored> & EventTraits;
export function defineEvent(typeOrDefinition: string | object, declaration?: EventDeclaration<string, Fields>): object {
  return typeof typeOrDefinition === 'string' ? withCodec(typeOrDefinition, declaration!) : typeOrDefinition;
}

function withCodec<const Type extends string, Declared extends Fields>(
  type: Type,
  declaration: EventDeclaration<Type, Declared>,
): NoInfer<DeclaredEvent<Type, Declared>> {
  const { fields, version = 1 } = declaration;
  const personal = Object.keys(fields).filter((name) => fields[name]!.rules.isPersonal) as FieldOf<Typed<Type, Declared>>[];
  return { ...declaration, version, personal, ...createCodec(type, fields) };
}

/** The events that the engine itself writes. */
export const engineEvents = {
  /** Records a command that was accepted but changed nothing, so that a retry with the same id is still recognized. */
  CommandNoted: withCodec('CommandNoted', { generation: 1, fields: {} }),
  /** Takes the place of an erased event. Statistics count it as its former type, and other readers ignore it. */
  EventErased: withCodec('EventErased', { generation: 5, fields: { erasedType: field.nonEmptyText } }),
  RunStarted: withCodec('RunStarted', { generation: 1, fields: { runId: field.id(parseRunId), label: field.text } }),
  /** `endedAt` is in milliseconds since the epoch. It is earlier than the commit time if an abandoned run was closed by a later start. */
  RunEnded: withCodec('RunEnded', { generation: 1, fields: { runId: field.id(parseRunId), endedAt: field.finiteNumber } }),
};

export type CommandNoted = EventOf<typeof engineEvents, 'CommandNoted'>;
export type EventErased = EventOf<typeof engineEvents, 'EventErased'>;
export type RunStarted = EventOf<typeof engineEvents, 'RunStarted'>;
export type RunEnded = EventOf<typeof engineEvents, 'RunEnded'>;

/** Defines an event whose only field is an id, for a type that is written by hand. */
export function defineIdEvent<Event extends { readonly type: string }>(
  type: Event['type'],
  name: FieldOf<Event> & string,
  generation: number,
  redaction?: Redaction<Event>,
): EventDefinition<Event, [string]> {
  return {
    version: 1,
    generation,
    personal: [],
    redaction,
    toFields: (event) => [event[name] as string],
    fits: (fields) => fields.length === 1 && isId(fields[0]),
    fromFields: ([id]) => ({ type, [name]: id }) as unknown as Event,
  };
}
