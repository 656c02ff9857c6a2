import type { RecordedCommit } from '../../events/event-log.ts';
import { streamOwner } from '../../events/ids.ts';
import { runAll, type Write } from '../postgres/database.ts';
import { packEventPosition } from '../../events/position.ts';
import type { Loader, Projection, SchemaName } from '../projection.ts';
import { completeSql, createAppend } from './append-rows.ts';
import { countAllSql, collectCounts } from './count-sql.ts';
import { writeRows, type StatementText } from './table-sql.ts';
import { toTableSql, type RowChanges, type Table } from './table.ts';
import { totalAllSql } from './total-sql.ts';
import type { EventType } from '../../events/event-types.ts';
import { createRowFold, type RowFold } from './row-fold.ts';
import { HiddenRows, type Hiding, hiddenTableOf } from './hidden-rows.ts';

/**
 * Custom SQL for effects that a table declaration cannot express. It runs after the rows of any batch that contains one of the `after`
 * events.
 */
export interface AfterBatchHook {
  readonly after: readonly EventType[];
  statements(schema: SchemaName, commits: readonly RecordedCommit[]): Iterable<Write>;
  /** The equivalent SQL for all rows at the end of a replay. Prefix table names with `schema.`. */
  readonly afterLoad: string;
}

/**
 * Builds a projection from table declarations. Tables are written in the given order, so a table with counters must precede the tables that
 * it counts.
 */
export function createProjection({
  tables,
  afterBatch = [],
  hiding,
  ...options
}: Omit<Projection, 'tables' | 'write' | 'startLoad'> & {
  readonly tables: readonly Table[];
  readonly afterBatch?: readonly AfterBatchHook[];
  readonly hiding?: Hiding;
}): Projection {
  const counts = collectCounts(tables);
  const tablesByEvent = indexByEventType(tables);
  const texts = new Map<string, StatementText>();
  const hiddenRows = hiding && new HiddenRows(tables, hiding);
  return {
    ...options,
    tables: [
      ...tables.map((table) => ({ ...toTableSql(table), indexedAfterLoad: table.appendedByReplay ?? false })),
      ...tables.flatMap((table) => hiddenTableOf(table) ?? []).map(toTableSql),
    ],
    write: async (db, schema, commits) => {
      const fold = createFold(tables, tablesByEvent);
      for (const commit of commits) fold.add(commit);
      const writes = fold.take((table, changes) => writeRows(schema, table, changes, counts, texts));
      const statements = hiddenRows?.around(schema, commits, writes) ?? writes;
      for (const hook of afterBatch)
        if (commits.some(({ events }) => events.some(({ type }) => hook.after.includes(type))))
          statements.push(...hook.statements(schema, commits));
      await runAll(db, statements);
    },
    startLoad: (schema) =>
      startLoad(
        schema,
        tables.map(withoutCondition),
        tables.flatMap(({ name: table, unless = [] }) =>
          [unless].flat().map((condition) => `delete from schema.${table} new where ${condition}`),
        ),
        afterBatch,
        hiddenRows,
      ),
  };
}

function withoutCondition(table: Table): Table {
  const { unless, ...plain } = table;
  return unless === undefined ? table : plain;
}

/**
 * `exclusions` deletes the rows that match `unless`. It runs at the end, because those conditions read tables that have no indexes during
 * the load.
 */
function startLoad(
  schema: SchemaName,
  tables: readonly Table[],
  exclusions: readonly string[],
  afterBatch: readonly AfterBatchHook[],
  hiddenRows: HiddenRows | undefined,
): Loader {
  const fold = createFold(tables);
  const appends = new Map(tables.filter((table) => table.appendedByReplay).map((table) => [table, createAppend(schema, table)]));
  return {
    add: fold.add,
    take() {
      const statements = fold.take((table, changes) => appends.get(table)?.rows(changes) ?? writeRows(schema, table, changes));
      return (db) => runAll(db, statements);
    },
    afterLoad: () => [
      ...[...appends.values()].flatMap((append) => append.afterLoad()),
      ...exclusions,
      ...tables.flatMap(completeSql),
      ...(hiddenRows?.afterLoad() ?? []),
      ...countAllSql(collectCounts(tables)),
      ...tables.flatMap(totalAllSql),
      ...afterBatch.map(({ afterLoad }) => afterLoad),
    ],
  };
}

/** Indexes the tables by event type, so that each event visits only the few tables that handle it. */
function indexByEventType(tables: readonly Table[]): ReadonlyMap<string, readonly Table[]> {
  const tablesByEvent = new Map<string, Table[]>();
  for (const table of tables) {
    for (const type of Object.keys({ ...table.addedBy, ...table.removedBy, ...table.changedBy }))
      tablesByEvent.set(type, [...(tablesByEvent.get(type) ?? []), table]);
  }
  return tablesByEvent;
}

function createFold(tables: readonly Table[], tablesByEvent = indexByEventType(tables)) {
  const folds = new Map<Table, RowFold>();
  return {
    add({ commit, stream, time, events }: RecordedCommit): void {
      const user = streamOwner(stream);
      for (const [index, event] of events.entries()) {
        const context = { user: user!, time, place: packEventPosition(commit, index) };
        for (const table of tablesByEvent.get(event.type) ?? []) {
          if (user === undefined && !table.readsSystemStreams) continue;
          let rows = folds.get(table);
          if (rows === undefined) folds.set(table, (rows = createRowFold(table)));
          rows.add(event, context);
        }
      }
    },
    take: (toStatements: (table: Table, changes: RowChanges) => Write[]): Write[] =>
      tables.filter((table) => folds.has(table)).flatMap((table) => toStatements(table, folds.get(table)!.take())),
  };
}
