import { isDeepStrictEqual } from 'node:util';
import type { Formats } from './describe.ts';

/** The message format that a command requires when it uses a new field, keyed by `Command.path`. */
export type FieldFormats = Readonly<Record<string, number>>;

const versionLocations: Readonly<Record<string, string>> = {
  network: '`tablesVersion` in src/network/model/sql/live-schema.ts',
  search: '`version` in src/network/feeds/search/projection.ts',
  statistics: '`version` and the number in `statisticsSchema` in src/projections/statistics/projection.ts',
  extension: '`layoutVersion` in src/network/extension/tables/layout.ts',
};

/** Returns a sentence for everything that was added or changed under a released number. Each says what to do instead. */
export function findReusedNumbers(released: Formats, current: Formats, fieldFormats: FieldFormats = {}): string[] {
  return [
    ...compareEvents(released.events, current.events),
    ...compareCommands(released.commands, current.commands, fieldFormats),
    ...compareReadModels(released.readModels, current.readModels),
    ...compareSchemaVersion(released, current),
  ];
}

function* compareEvents(released: Formats['events'], current: Formats['events']): Iterable<string> {
  const next = Math.max(...Object.values(released).map(({ generation }) => generation)) + 1;
  for (const [name, before, now] of differences(released, current)) {
    if (!now) yield `The event ${name} was removed, but released logs contain it. Keep its definition.`;
    else if (!before) {
      if (now.generation !== next) yield `The event ${name} is new. Give it generation ${next}, because ${next - 1} has been released.`;
    } else if (now.generation !== next || now.version <= before.version) {
      const fields = changedPaths(before.fields, now.fields);
      yield (
        `The released event ${name} has changed${fields.length > 0 ? ` in ${fields.join(', ')}` : ''}. ` +
        `Give it version ${before.version + 1}, generation ${next}, and an upcaster from version ${before.version}.`
      );
    }
  }
}

function* compareCommands(released: Formats['commands'], current: Formats['commands'], fieldFormats: FieldFormats): Iterable<string> {
  const next = Math.max(...Object.values(released).map(({ format }) => format)) + 1;
  const isAdvertised = Object.values(current).some(({ format }) => format === next);
  for (const [name, before, now] of differences(released, current)) {
    if (!now) yield `The command ${name} was removed, but nodes of the previous release send it. Keep its definition.`;
    else if (now.format === next) continue;
    else if (!before) yield `The command ${name} is new. Give it format ${next}, because ${next - 1} has been released.`;
    else if (now.format !== before.format)
      yield `The command ${name} was released with format ${before.format}. Keep that, or use ${next}.`;
    else
      for (const field of changedPaths(before.fields, now.fields).map((path) => `${name}.${path}`)) {
        if (fieldFormats[field] !== next)
          yield (
            `The field ${field} is new or has changed, and released nodes would misread it. Return ${next} from the command's ` +
            '`requiredFormat` when the field is used, and add an example to `newFields` in test/unit/released-formats.test.ts.'
          );
        else if (!isAdvertised)
          yield (
            `The field ${field} requires format ${next}, which nodes advertise only if a command has it. ` +
            `Add a command with format ${next} instead of the field.`
          );
      }
  }
}

function* compareReadModels(released: Formats['readModels'], current: Formats['readModels']): Iterable<string> {
  for (const [name, before, now] of differences(released, current)) {
    if (!before || !now) continue;
    const [schema] = before.schemas;
    const next = before.version + 1;
    const tables = differences(before.tables, now.tables).map(([table]) => table);
    if (now.version === before.version && tables.length === 0) continue;
    if (now.version !== next || (schema && now.schemas[0] === schema))
      yield (
        `The read model ${name} has changed${tables.length > 0 ? ` in ${tables.join(', ')}` : ''}, ` +
        `but version ${before.version} has been released. Set ${versionLocations[name] ?? 'its version'} to ${next}.`
      );
    if (schema && !now.schemas.slice(1).includes(schema))
      yield `Add '${schema}' to the \`formerSchemas\` of the read model ${name}, so that its old tables are dropped after an upgrade.`;
    // Nodes advertise only the version of `network`, and drop former schemas once they all agree on it.
    if (schema && name !== 'network' && current['network']!.version === released['network']!.version)
      yield `The read model ${name} needs a new schema. Also set ${versionLocations['network']} to ${released['network']!.version + 1}.`;
  }
}

/** A new named migration is always allowed: it is the way to add or change a state table. */
function* compareSchemaVersion(released: Formats, current: Formats): Iterable<string> {
  for (const [name, before] of differences(released.namedMigrations, current.namedMigrations))
    if (before)
      yield (
        `The released migration "${name}" was changed or removed, but existing databases never run it again. ` +
        'Restore it, and add a migration with a new name.'
      );
  for (const [name] of differences(released.numberedMigrations, current.numberedMigrations))
    yield (
      `The numbered migration ${name} was added, changed or removed, which stops released nodes from starting. ` +
      'Undo that, and add a named migration (`StateTableSql`).'
    );
}

function differences<Value>(released: Record<string, Value>, current: Record<string, Value>) {
  return Object.keys({ ...released, ...current })
    .map((name) => [name, released[name], current[name]] as const)
    .filter(([, before, now]) => !isDeepStrictEqual(before, now));
}

function changedPaths(before: readonly string[], now: readonly string[]): string[] {
  const changed = [...before, ...now].filter((field) => before.includes(field) !== now.includes(field));
  return [...new Set(changed.map((field) => field.split(':')[0]!.replaceAll('?', '')))];
}
