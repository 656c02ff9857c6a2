import type { Command } from '../../../src/actors/decider.ts';
import type { engineEvents } from '../../../src/events/event-types.ts';
import type { Field } from '../../../src/events/fields.ts';
import type { Declared } from '../../../src/network/model/feature.ts';

// `field-types.ts` reads these types through the compiler.

type Definitions = Declared<'events'> | typeof engineEvents;
type NamesIn<Table> = Table extends unknown ? keyof Table : never;
type FieldsIn<Table, Name extends PropertyKey> = Table extends Record<Name, infer Definition> ? StoredBy<Definition> : never;
/** A type does not know the order of declared fields, so they are listed by name, and `describe.ts` numbers them. */
type StoredBy<Definition> = Definition extends { readonly fields: infer Fields }
  ? { [Name in keyof Fields]: Fields[Name] extends Field<infer Value> ? (undefined extends Value ? Value | null : Value) : never }
  : Definition extends { toFields(event: never): infer Stored }
    ? Stored
    : never;
type Named<Each, Name> = Each extends { readonly type: infer Names } ? (Name extends Names ? Omit<Each, 'type'> : never) : never;

export type StoredEvents = { [Name in NamesIn<Definitions>]: FieldsIn<Definitions, Name> };
export type SentCommands = { [Name in Command['type']]: Named<Command, Name> };
