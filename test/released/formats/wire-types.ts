import type { Command } from '../../../src/actors/decider.ts';
import type { engineEvents } from '../../../src/events/event-types.ts';
import type { Declared } from '../../../src/network/model/feature.ts';

// `field-types.ts` reads these types through the compiler.

type Definitions = Declared<'events'> | typeof engineEvents;
type NamesIn<Table> = Table extends unknown ? keyof Table : never;
type FieldsIn<Table, Name extends PropertyKey> = Table extends Record<Name, { toFields(event: never): infer Fields }> ? Fields : never;
type Named<Each, Name> = Each extends { readonly type: infer Names } ? (Name extends Names ? Omit<Each, 'type'> : never) : never;

export type StoredEvents = { [Name in NamesIn<Definitions>]: FieldsIn<Definitions, Name> };
export type SentCommands = { [Name in Command['type']]: Named<Command, Name> };
