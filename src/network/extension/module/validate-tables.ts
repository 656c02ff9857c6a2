import { limits } from '../../../config/limits.ts';
import { isRecord } from '../../../platform/json.ts';
import { hint } from '../../../text/spelling-hint.ts';
import { isCollectionName } from '../../content/records/keys.ts';
import { columnTypes } from '../tables/column-types.ts';
import { invalidName, unknownProperties, type Problems, type Properties } from './problems.ts';

const typeNames = Object.keys(columnTypes);
const builtInColumns = ['id', 'user_id', 'post_id', 'created_at'];

// PostgreSQL imposes these restrictions.
const systemColumns = ['tableoid', 'xmin', 'cmin', 'xmax', 'cmax', 'ctid'];
const columnsPerIndexMax = 32;

export function* findTableProblems(tables: unknown): Problems {
  if (!isRecord(tables)) return yield 'tables must be an object with a property for each table';
  if (Object.keys(tables).length > limits.extensionTablesMax) yield `tables can have at most ${limits.extensionTablesMax} entries`;
  for (const [name, table] of Object.entries(tables)) {
    const path = `tables.${name}`;
    yield* invalidName(name, `the name of ${path}`, limits.extensionIdentifierLengthMax);
    if (name.startsWith('pg_')) yield `${path} starts with "pg_", which PostgreSQL reserves; rename it`;
    if (!isRecord(table)) return yield `${path} must be an object with from, columns and map`;
    const { from, columns, map, indexes = [], includeNonPublic, includeChannels } = table;
    yield* unknownProperties(table, ['from', 'columns', 'map', 'indexes', 'includeNonPublic', 'includeChannels'], `${path}.`);
    if (typeof from !== 'string' || !/^(?:posts|records:.+)$/.test(from)) yield `${path}.from must be "posts" or "records:COLLECTION"`;
    else if (from !== 'posts' && !isCollectionName(from.slice('records:'.length)))
      yield `${path}.from has an invalid collection name; use one like "records:kudos"`;
    if (typeof map !== 'function') yield `${path}.map must be a function`;
    if (includeChannels !== undefined && typeof includeChannels !== 'boolean') yield `${path}.includeChannels must be a boolean`;
    if (includeChannels === true && includeNonPublic !== true)
      yield `${path}.includeChannels requires includeNonPublic, because you must check who may read each row`;
    if (includeNonPublic !== undefined && typeof includeNonPublic !== 'boolean') yield `${path}.includeNonPublic must be true or false`;
    if (!isRecord(columns)) return yield `${path}.columns must be an object, such as { meters: "integer" }`;
    yield* findColumnProblems(columns, `${path}.columns`);
    yield* findIndexProblems(indexes, columns, `${path}.indexes`);
  }
}

function* findColumnProblems(columns: Properties, path: string): Problems {
  if (Object.keys(columns).length > limits.extensionColumnsMax) yield `${path} can have at most ${limits.extensionColumnsMax} entries`;
  for (const [name, type] of Object.entries(columns)) {
    yield* invalidName(name, `the name of ${path}.${name}`, limits.extensionIdentifierLengthMax);
    if (systemColumns.includes(name)) yield `${path}.${name} is a system column in PostgreSQL; rename it`;
    if (builtInColumns.includes(name)) yield `${path}.${name} is a column that Starling adds to every table; remove or rename it`;
    if (!typeNames.includes(type as string)) yield `${path}.${name} must be one of these types: ${typeNames.join(', ')}`;
  }
}

function* findIndexProblems(indexes: unknown, types: Properties, path: string): Problems {
  const columns = [...builtInColumns, ...Object.keys(types)];
  if (!Array.isArray(indexes) || !indexes.every((index) => Array.isArray(index) && index.length > 0))
    return yield `${path} must be a list of column lists, such as [["user_id", "created_at"]]`;
  if (indexes.length > limits.extensionIndexesMax) yield `${path} can have at most ${limits.extensionIndexesMax} entries`;
  if (indexes.some((index) => index.length > columnsPerIndexMax)) yield `${path} can have at most ${columnsPerIndexMax} columns per index`;
  for (const name of indexes.flat().map(String)) {
    if (types[name] === 'jsonb')
      yield `${path} cannot include the jsonb column "${name}"; map the value that you search for to its own column`;
    if (!columns.includes(name)) yield `${path} refers to the unknown column "${name}"${hint(name, columns)}`;
  }
}
