import type { Write } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';
import type { Row, RowChanges, Table } from './table.ts';
import { addedSet, rowSets, createStatement, columnSignature, addSql, removeSql, changeSql, unnestSql, typeOf } from './table-sql.ts';

// Bulk-loads a large table during a replay using only inserts. Deletions and updates are collected in staging tables, and applied at the
// end.

export interface Append {
  /** Statements for one batch. */
  rows(changes: RowChanges): Write[];
  /** Returns the SQL that applies the staged changes. */
  afterLoad(): string[];
}

export function createAppend(schema: SchemaName, declared: Table): Append {
  // `completedBy` runs at the end, when all other rows exist.
  const { completedBy: _, ...table } = declared;
  const staged = { removed: new Map<string, readonly string[]>(), changed: new Map<string, readonly string[]>() };
  const stage = (verb: keyof typeof staged, rows: readonly Row[]) =>
    rowSets(rows).flatMap((set) => {
      const name = `${verb}_${table.name}_${columnSignature(table, set.columns)}`;
      const columns = set.columns.map((column) => `${column} ${typeOf(table, column)}`);
      staged[verb].set(name, set.columns);
      return [
        { text: `create unlogged table if not exists ${schema}.${name} (${columns.join(', ')})` },
        createStatement(schema, table, verb, `insert into schema.${name} select * from ${unnestSql(table, set.columns)}`, set),
      ];
    });
  return {
    rows: ({ removed, added, changed }) => [
      ...addedSet(table, added).map((set) => createStatement(schema, table, 'append', addSql(table, set.columns, []), set)),
      ...stage('removed', removed),
      ...stage('changed', changed),
    ],
    afterLoad: () => [
      ...[...staged.removed].map(([name, columns]) => removeSql(table, columns, `schema.${name} gone`)),
      ...latestChangesSql(table, staged.changed),
      ...[...staged.removed.keys(), ...staged.changed.keys()].map((name) => `drop table schema.${name}`),
    ],
  };
}

/**
 * Sets each column to its latest staged value. `staged` maps each staging table to its columns. Columns with the same sources share a
 * statement.
 */
function latestChangesSql(table: Table, staged: ReadonlyMap<string, readonly string[]>): string[] {
  const key = table.key.join(', ');
  const identifying = [...table.key, 'place'];
  const groups = new Map<string, readonly string[]>();
  for (const column of Object.keys(table.columns).filter((each) => !identifying.includes(each))) {
    const sources = [...staged.keys()].filter((name) => staged.get(name)!.includes(column)).join();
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
