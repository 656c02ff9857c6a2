import type { Write } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';
import type { Row, RowChanges, Table } from './table.ts';
import { addedSet, rowSets, statementOf, signsOf, addSql, removeSql, changeSql, unnestSql, typeOf } from './table-sql.ts';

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
