import { hash } from 'node:crypto';
import { decider } from '../../../src/network/commands.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { layOutTables, layoutVersion } from '../../../src/network/extension/tables/layout.ts';
import { projections, stateTableSql } from '../../../src/network/tables.ts';
import { migrateSchema } from '../../../src/projections/migrate-schema.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { tableSql, type TableSql } from '../../../src/projections/projection.ts';
import { readFieldTypes } from './field-types.ts';

/** Everything that a version of Starling stores or sends to other nodes under a number or a name. */
export interface Formats {
  readonly events: Record<string, { version: number; generation: number; fields: string[] }>;
  readonly commands: Record<string, { format: number; fields: string[] }>;
  readonly readModels: Record<string, ReadModelFormat>;
  /** The checksum of each file in `src/projections/migrations`. */
  readonly numberedMigrations: Record<string, string>;
  /** The checksum of each migration of state tables. */
  readonly namedMigrations: Record<string, string>;
}

export interface ReadModelFormat {
  version: number;
  /** The current schema, followed by the former ones. */
  schemas: string[];
  /** The checksum of each table's columns, key and indexes. */
  tables: Record<string, string>;
}

/** Describes the formats of the code in this checkout. */
export async function describeFormats(): Promise<Formats> {
  const fields = readFieldTypes();
  const sampleExtension = layOutTables({ sample: { from: 'posts', columns: { value: 'text' }, map: () => ({}) } });
  return {
    events: byName(
      Object.entries(eventTypes).map(([name, definition]) => [
        name,
        { version: definition.version, generation: definition.generation, fields: byIndex(fields.events[name]!, definition) },
      ]),
    ),
    commands: byName(Object.entries(decider.formats).map(([name, format]) => [name, { format, fields: fields.commands[name]! }])),
    readModels: byName([
      ...projections.map(({ name, version, schema, formerSchemas = [], tables }): [string, ReadModelFormat] => [
        name,
        { version, schemas: [schema, ...formerSchemas], tables: describeTables(tables) },
      ]),
      ['extension', { version: layoutVersion, schemas: [], tables: describeTables(sampleExtension) }],
    ]),
    ...(await describeMigrations()),
  };
}

/** Replaces the name of each declared field with its index in the stored array. A handwritten codec already has indexes. */
function byIndex(paths: string[], definition: object): string[] {
  if (!('fields' in definition)) return paths;
  const names = Object.keys(definition.fields as object);
  return paths.map((path) => path.replace(/^\w+/, (name) => `[${names.indexOf(name)}]`)).toSorted();
}

function describeTables(tables: readonly TableSql[]): Record<string, string> {
  return byName(tables.map((table) => [table.name, checksumOf(tableSql(table))]));
}

/** Migrates a stand-in for an empty database, because the engine does not export its own migrations. Each is recorded right after it runs. */
async function describeMigrations(): Promise<Pick<Formats, 'numberedMigrations' | 'namedMigrations'>> {
  const numbered: [string, string][] = [];
  const named: [string, string][] = [];
  let previous = '';
  const db = {
    query({ text, values = [] }: { text: string; values?: string[] }) {
      if (text.startsWith('insert into starling.migrations')) numbered.push([values[1]!, values[2]!]);
      if (text.startsWith('insert into starling.additions')) named.push([values[0]!, checksumOf(previous)]);
      previous = text;
      return Promise.resolve([]);
    },
  };
  await migrateSchema(
    { transaction: (_: unknown, work: (session: typeof db) => unknown) => work(db) } as unknown as Database,
    stateTableSql,
  );
  return { numberedMigrations: byName(numbered), namedMigrations: byName(named) };
}

/** Ignores comments and the amount of white space. */
function checksumOf(sql: string): string {
  return hash('sha256', sql.replaceAll(/--.*/g, '').replaceAll(/\s+/g, ' ').trim()).slice(0, 16);
}

function byName<Value>(entries: readonly (readonly [string, Value])[]): Record<string, Value> {
  const result = Object.fromEntries(entries.toSorted(([a], [b]) => (a < b ? -1 : 1)));
  const repeated = entries.find(([name, value]) => result[name] !== value);
  if (repeated) throw new Error(`The name "${repeated[0]}" is used twice. Choose a new name.`);
  return result;
}
