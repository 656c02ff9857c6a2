import { plainArray, textArray, type Write } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';
import type { Row, RowChanges, Table } from './table.ts';
import { countingSql, type Count } from './count-sql.ts';
import { retotalingSql } from './total-sql.ts';

type Columns = readonly string[];

export interface StatementText {
  readonly name: string;
  readonly text: string;
}

/** Rows that have the same columns, and can therefore share a statement. */
export interface RowSet {
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
}

/**
 * Returns the statements that apply a batch of changes. `counts` lists the counters of all tables. It is undefined during a replay, which
 * counts at the end. `texts` caches the SQL, which takes longer to build than the rows of a small batch.
 */
export function writeRows(
  schema: SchemaName,
  table: Table,
  changes: RowChanges,
  counts?: readonly Count[],
  texts?: Map<string, StatementText>,
): Write[] {
  // A connection may run both variants, so their prepared statements need different names.
  const [add, remove, change] = counts === undefined ? ['load', 'unload', 'reload'] : ['add', 'remove', 'change'];
  const counted = (sql: string, sign: '+' | '-') => (counts ? countingSql(sql, table, counts, sign) : sql);
  const update = (columns: Columns) =>
    counts && table.totaledIn ? retotalingSql(changeSql(table, columns), table.name, table.totaledIn) : changeSql(table, columns);
  const removal = (columns: Columns) =>
    counted(removeSql(table, columns, `${unnestSql(table, columns)} as gone (${columns.join(', ')})`), '-');
  const insert = (columns: Columns) =>
    counted(`${addSql(table, columns, counts ?? [])} on conflict (${table.key.join(', ')}) ${conflictActionSql(table)}`, '+');
  const toStatement = (verb: string, sqlOf: (columns: Columns) => string) => (set: RowSet) => {
    const key = `${schema} ${verb} ${table.name} ${set.columns.join()}`;
    let known = texts?.get(key);
    if (known === undefined) {
      known = describeStatement(schema, table, verb, sqlOf(set.columns), set.columns);
      texts?.set(key, known);
    }
    return { name: known.name, text: known.text, values: parametersOf(table, set) };
  };
  return [
    ...rowSets(changes.removed).map(toStatement(remove, removal)),
    ...addedSet(table, changes.added).map(toStatement(add, insert)),
    ...rowSets(withoutUpserted(table, changes)).map(toStatement(change, update)),
  ];
}

function conflictActionSql({ name, upserts }: Table): string {
  if (upserts === undefined) return 'do nothing';
  const valuesOf = (row: string) => `row(${upserts.map((column) => `${row}.${column}`).join(', ')})`;
  return `do update set (${upserts.join(', ')}) = ${valuesOf('excluded')}
    where ${name}.place < excluded.place and ${valuesOf(name)} is distinct from ${valuesOf('excluded')}`;
}

/** Omits each change that comes from the same event as the row's insert, which already applies it. */
function withoutUpserted({ key, upserts }: Table, { added, changed }: RowChanges): readonly Row[] {
  if (upserts === undefined) return changed;
  const columns = [...key, 'place'];
  const identify = (row: Row) => columns.map((column) => row[column]).join(' ');
  const inserted = new Set(added.map(identify));
  return changed.filter((row) => !inserted.has(identify(row)));
}

/** New rows all have the same columns. */
export function addedSet({ columns }: Table, rows: readonly Row[]): RowSet[] {
  return rows.length === 0 ? [] : [{ columns: Object.keys(columns).filter((column) => columns[column] !== 'count'), rows }];
}

export function rowSets(rows: readonly Row[]): RowSet[] {
  const sets = new Map<string, { readonly columns: readonly string[]; readonly rows: Row[] }>();
  for (const row of rows) {
    const columns = Object.keys(row);
    const name = columns.join();
    const set = sets.get(name);
    if (set === undefined) sets.set(name, { columns, rows: [row] });
    else set.rows.push(row);
  }
  return [...sets.values()];
}

export function createStatement(schema: SchemaName, table: Table, verb: string, sql: string, set: RowSet): Write {
  return { ...describeStatement(schema, table, verb, sql, set.columns), values: parametersOf(table, set) };
}

function describeStatement(schema: SchemaName, table: Table, verb: string, sql: string, columns: Columns): StatementText {
  return { name: `${schema} ${verb} ${table.name} ${columnSignature(table, columns)}`, text: inSchema(sql, schema) };
}

function parametersOf(table: Table, { columns, rows }: RowSet): string[] {
  return columns.map((column) => {
    const values = rows.map((row) => row[column]!);
    return table.columns[column]!.startsWith('text') ? textArray(values as (string | null)[]) : plainArray(values);
  });
}

/** Abbreviates each column to one character, because PostgreSQL truncates names to 63 bytes. */
export function columnSignature(table: Table, columns: readonly string[]): string {
  return columns.map((column) => Object.keys(table.columns).indexOf(column).toString(36)).join('');
}

/** The counters of the row `new` are initialized from existing rows, because the counted rows may have been inserted first. */
export function initialCounters(table: Table, counts: readonly Count[]): { counted: string[]; amounts: string[] } {
  const counted = Object.keys(table.columns).filter((column) => table.columns[column] === 'count');
  const amounts = counted.map((column) => {
    const count = counts.find(({ target, column: other }) => target === table.name && other === column);
    return count === undefined ? '0' : `(select count(*) from schema.${count.table} where ${count.by} = new.id and (${count.where}))`;
  });
  return { counted, amounts };
}

export function addSql(table: Table, columns: readonly string[], counts: readonly Count[]): string {
  const { counted, amounts } = initialCounters(table, counts);
  const batch = unnestSql(table, columns);
  const rows = table.completedBy
    ? `(with batch (${columns.join(', ')}) as (select * from ${batch}) select * from (${table.completedBy}) completed)`
    : batch;
  return `insert into schema.${table.name} (${[...columns, ...counted].join(', ')})
    select ${[...columns.map((column) => valueSql(table, column)), ...amounts].join(', ')} from ${rows} as new (${columns.join(', ')})
    ${table.unless === undefined ? '' : `where not (${[table.unless].flat().join(' or ')})`}`;
}

/** `gone` is the SQL of a relation aliased as "gone", whose rows identify the rows to delete. */
export function removeSql({ name, key, keepsRemovedIn: ended }: Table, columns: readonly string[], gone: string): string {
  const same = columns.map((column) => `${name}.${column} ${column === 'place' ? '<' : '='} gone.${column}`);
  if (ended !== undefined)
    return `update schema.${name} set ${ended} = first.${ended} from (
        select ${key.map((column) => `${name}.${column}`).join(', ')}, min(gone.place) as ${ended}
        from ${gone} join schema.${name} on ${same.join(' and ')} group by ${key.map((column) => `${name}.${column}`).join(', ')}
      ) first
      where ${key.map((column) => `${name}.${column} = first.${column}`).join(' and ')} and (${name}.${ended} is null or ${name}.${ended} > first.${ended})`;
  return `delete from schema.${name} using ${gone} where ${same.join(' and ')}`;
}

/** `staged` is a query for all the changes of a replay, for a table that has no indexes yet. */
export function changeSql(table: Table, columns: readonly string[], staged?: string): string {
  const { name, key } = table;
  const set = columns
    .filter((column) => column !== 'place' && !key.includes(column))
    .map((column) => `${column} = ${valueSql(table, column)}`);
  const keyOf = (row: string) => key.map((column) => `${row}.${column}`).join(', ');
  const isTarget = (row: string) => `(${keyOf(row)}) = (${keyOf('new')}) and ${row}.place < new.place`;
  const update = `update schema.${name} set ${set.join(', ')} from ${staged ?? unnestSql(table, columns)} as new (${columns.join(', ')})`;
  if (staged !== undefined || key.length === 1) return `${update} where ${isTarget(name)}`;
  // This ordering forces the primary key index. With equality conditions, the planner may pick an index on part of the key, and scan all
  // the rows of a popular user.
  return `${update}, lateral (select ctid as address, * from schema.${name} near
      where (${keyOf('near')}) >= (${keyOf('new')}) order by ${keyOf('near')} limit 1) found
    where ${name}.ctid = found.address and ${isTarget('found')}`;
}

export function unnestSql(table: Table, columns: readonly string[]): string {
  return `unnest(${columns.map((column, index) => `$${index + 1}::${typeOf(table, column)}[]`).join(', ')})`;
}

/** Returns a column's parameter type. Array values are sent as space-separated text, because PostgreSQL does not support jagged arrays. */
export function typeOf({ columns }: Table, column: string): string {
  return columns[column]!.split(' ', 1)[0]!.replace('[]', '');
}

function valueSql({ columns }: Table, column: string): string {
  return columns[column]!.startsWith('text[]') ? `string_to_array(new.${column}, ' ')` : `new.${column}`;
}

/** Replaces the `schema.` placeholder with the actual schema name. */
export function inSchema(sql: string, schema: SchemaName): string {
  return sql.replaceAll('schema.', `${schema}.`);
}
