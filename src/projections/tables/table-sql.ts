import { plainArray, textArray } from '../postgres/database.ts';
import type { Write } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';
import type { Row, RowChanges, Table } from './table.ts';

/** Rows with the same columns, as one statement takes them. */
export interface RowSet {
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
}

/** Carries out changes, each kind in one statement. `counts`: those of all tables; undefined while a replay loads, which counts in the end. */
export function writeRows(schema: SchemaName, table: Table, changes: RowChanges, counts?: readonly Count[]): Write[] {
  // A connection that has loaded may write afterwards: each text has a name of its own.
  const [add, remove] = counts === undefined ? ['load', 'unload'] : ['add', 'remove'];
  const own = (counts ?? []).filter((count) => count.table === table.name);
  return [
    ...rowSets(changes.removed).map((set) => {
      const sql = removeSql(table, set.columns, `${unnestSql(table, set.columns)} as gone (${set.columns.join(', ')})`);
      return statementOf(schema, table, remove, countingSql(sql, own, '-'), set);
    }),
    ...addedSet(table, changes.added).map((set) => {
      const sql = `${addSql(table, set.columns, counts ?? [])} on conflict (${table.key.join(', ')}) do nothing`;
      return statementOf(schema, table, add, countingSql(sql, own, '+'), set);
    }),
    ...rowSets(changes.changed).map((set) => statementOf(schema, table, 'change', changeSql(table, set.columns), set)),
  ];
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

export function statementOf(schema: SchemaName, table: Table, verb: string, sql: string, { columns, rows }: RowSet): Write {
  return {
    name: `${schema} ${verb} ${table.name} ${signsOf(table, columns)}`,
    text: inSchema(sql, schema),
    values: columns.map((column) => {
      const values = rows.map((row) => row[column]!);
      return table.columns[column]!.startsWith('text') ? textArray(values as (string | null)[]) : plainArray(values);
    }),
  };
}

/** One sign for each column, for names, which PostgreSQL cuts after 63 bytes. */
function signsOf(table: Table, columns: readonly string[]): string {
  return columns.map((column) => Object.keys(table.columns).indexOf(column).toString(36)).join('');
}

/** New rows start with counts of what is there: what counts may have come first. */
export function addSql(table: Table, columns: readonly string[], counts: readonly Count[]): string {
  const counted = Object.keys(table.columns).filter((column) => table.columns[column] === 'count');
  const amounts = counted.map((column) => {
    const count = counts.find(({ target, column: other }) => target === table.name && other === column);
    return count === undefined ? '0' : `(select count(*) from schema.${count.table} where ${count.by} = new.id)`;
  });
  const batch = unnestSql(table, columns);
  const rows = table.completedBy
    ? `(with batch (${columns.join(', ')}) as (select * from ${batch}) select * from (${table.completedBy}) completed)`
    : batch;
  return `insert into schema.${table.name} (${[...columns, ...counted].join(', ')})
    select ${[...columns.map((column) => valueSql(table, column)), ...amounts].join(', ')} from ${rows} as new (${columns.join(', ')})
    ${table.unless === undefined ? '' : `where not (${[table.unless].flat().join(' or ')})`}`;
}

/** `gone`: SQL of a table with this name, whose rows say what to remove. */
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

/** `noted`: SQL of all changes of a replay, for a table that has no index yet. */
function changeSql(table: Table, columns: readonly string[], noted?: string): string {
  const { name, key } = table;
  const set = columns
    .filter((column) => column !== 'place' && !key.includes(column))
    .map((column) => `${column} = ${valueSql(table, column)}`);
  const keyOf = (row: string) => key.map((column) => `${row}.${column}`).join(', ');
  const isMeant = (row: string) => `(${keyOf(row)}) = (${keyOf('new')}) and ${row}.place < new.place`;
  const update = `update schema.${name} set ${set.join(', ')} from ${noted ?? unnestSql(table, columns)} as new (${columns.join(', ')})`;
  if (noted !== undefined || key.length === 1) return `${update} where ${isMeant(name)}`;
  // Only the index of the whole key has this order. Given equations, the planner may take that of a part, and pass all rows of somebody famous.
  return `${update}, lateral (select ctid as address, * from schema.${name} near
      where (${keyOf('near')}) >= (${keyOf('new')}) order by ${keyOf('near')} limit 1) found
    where ${name}.ctid = found.address and ${isMeant('found')}`;
}

export function unnestSql(table: Table, columns: readonly string[]): string {
  return `unnest(${columns.map((column, index) => `$${index + 1}::${typeOf(table, column)}[]`).join(', ')})`;
}

/** As the values travel: an array is a text with spaces, since PostgreSQL takes no arrays of different lengths in one. */
export function typeOf({ columns }: Table, column: string): string {
  return columns[column]!.split(' ', 1)[0]!.replace('[]', '');
}

function valueSql({ columns }: Table, column: string): string {
  return columns[column]!.startsWith('text[]') ? `string_to_array(new.${column}, ' ')` : `new.${column}`;
}

/** Puts the name of the schema in the place of `schema.`. */
export function inSchema(sql: string, schema: SchemaName): string {
  return sql.replaceAll('schema.', `${schema}.`);
}

/** One entry of `countedIn`: each row of `table` counts in `target.column`, in the row whose id stands in `by`. */
export interface Count {
  readonly table: string;
  readonly by: string;
  readonly target: string;
  readonly column: string;
}

export function countsOf(tables: readonly Table[]): Count[] {
  return tables.flatMap(({ name, countedIn = {} }) =>
    Object.entries(countedIn).map(([counted, by]) => {
      const [target, column] = counted.split('.') as [string, string];
      return { table: name, by, target, column };
    }),
  );
}

/** Counts follow the rows that `change` really adds (+) or removes (-), so that applying an event twice counts it once. */
export function countingSql(change: string, counts: readonly Count[], sign: '+' | '-'): string {
  if (counts.length === 0) return change;
  const columns = [...new Set(counts.map(({ table, by }) => `${table}.${by}`))].join(', ');
  const updates = byTarget(counts).map(([target, here]) => {
    const set = here.map(({ column }) => `${column} = ${target}.${column} ${sign} counts.${column}`);
    return `count_in_${target} as (update schema.${target} set ${set.join(', ')} from (${sumSql(here, () => 'changed')}) counts where ${target}.id = counts.id)`;
  });
  return `with changed as (${change} returning ${columns}), ${updates.join(', ')} select`;
}

/** Fills all counts from the rows that are there: a replay adds rows without counting them. */
export function countAllSql(counts: readonly Count[]): string[] {
  return byTarget(counts).map(([target, here]) => {
    const set = here.map(({ column }) => `${column} = counts.${column}`);
    return `update schema.${target} set ${set.join(', ')} from (${sumSql(here, ({ table }) => `schema.${table}`)}) counts where ${target}.id = counts.id`;
  });
}

function byTarget(counts: readonly Count[]): [target: string, counts: readonly Count[]][] {
  const targets = [...new Set(counts.map(({ target }) => target))];
  return targets.map((target) => [target, counts.filter((count) => count.target === target)]);
}

/** For each id the number of rows by each column. */
function sumSql(counts: readonly Count[], from: (count: Count) => string): string {
  const each = counts.map((count) => {
    const amounts = counts.map(({ column }) => `${column === count.column ? 'count(*)' : '0'} as ${column}`);
    return `select ${count.by} as id, ${amounts.join(', ')} from ${from(count)} group by 1`;
  });
  const sums = counts.map(({ column }) => `sum(${column}) as ${column}`);
  return `select id, ${sums.join(', ')} from (${each.join(' union all ')}) each_count group by 1`;
}

// How a replay fills a large table: it only adds rows. What events remove or change is noted in tables beside, and carried out at the end.

export interface Append {
  /** Statements for one batch. */
  rows(changes: RowChanges): Write[];
  /** SQL that carries out what was noted. */
  afterLoad(): string[];
}

export function createAppend(schema: SchemaName, declared: Table): Append {
  // Rows are completed at the end, when all others are there.
  const { completedBy: _, ...table } = declared;
  const noted = { removed: new Map<string, readonly string[]>(), changed: new Map<string, readonly string[]>() };
  const note = (verb: keyof typeof noted, rows: readonly Row[]) =>
    rowSets(rows).flatMap((set) => {
      const name = `${verb}_${table.name}_${signsOf(table, set.columns)}`;
      const columns = set.columns.map((column) => `${column} ${typeOf(table, column)}`);
      noted[verb].set(name, set.columns);
      return [
        { text: `create unlogged table if not exists ${schema}.${name} (${columns.join(', ')})` },
        statementOf(schema, table, verb, `insert into schema.${name} select * from ${unnestSql(table, set.columns)}`, set),
      ];
    });
  return {
    rows: ({ removed, added, changed }) => [
      ...addedSet(table, added).map((set) => statementOf(schema, table, 'append', addSql(table, set.columns, []), set)),
      ...note('removed', removed),
      ...note('changed', changed),
    ],
    afterLoad: () => [
      ...[...noted.removed].map(([name, columns]) => removeSql(table, columns, `schema.${name} gone`)),
      ...latestChangesSql(table, noted.changed),
      ...[...noted.removed.keys(), ...noted.changed.keys()].map((name) => `drop table schema.${name}`),
    ],
  };
}

/** Gives each column its latest noted value. `noted` has the columns of each table of changes; columns that are in the same tables are set together. */
function latestChangesSql(table: Table, noted: ReadonlyMap<string, readonly string[]>): string[] {
  const key = table.key.join(', ');
  const identifying = [...table.key, 'place'];
  const groups = new Map<string, readonly string[]>();
  for (const column of Object.keys(table.columns).filter((each) => !identifying.includes(each))) {
    const sources = [...noted.keys()].filter((name) => noted.get(name)!.includes(column)).join();
    if (sources !== '') groups.set(sources, [...(groups.get(sources) ?? identifying), column]);
  }
  return [...groups].map(([sources, columns]) => {
    const changes = sources.split(',').map((name) => `select ${columns.join(', ')} from schema.${name}`);
    return changeSql(
      table,
      columns,
      `(select distinct on (${key}) * from (${changes.join(' union all ')}) changes order by ${key}, place desc)`,
    );
  });
}

export function completeSql({ name, completedBy, completedAfterLoad }: Table): string[] {
  if (completedAfterLoad === undefined) return [];
  return [`with batch as (delete from schema.${name} where ${completedAfterLoad} returning *) insert into schema.${name} ${completedBy}`];
}
