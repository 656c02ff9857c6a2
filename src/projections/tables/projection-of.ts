import type { RecordedCommit } from '../../events/event-log.ts';
import { userOfStream } from '../../events/ids.ts';
import { runAll } from '../postgres/database.ts';
import type { Write } from '../postgres/database.ts';
import { placeOfEvent } from '../../events/position.ts';
import type { Loader, Projection, SchemaName } from '../projection.ts';
import { completeSql, createAppend } from './append-rows.ts';
import { countAllSql, countsOf } from './count-sql.ts';
import { writeRows } from './table-sql.ts';
import type { RowChanges, Table } from './table.ts';
import { sqlOf } from './table.ts';
import type { EventType } from '../../events/event-types.ts';
import { createRowFold } from './row-fold.ts';
import type { RowFold } from './row-fold.ts';

/** What some events do that no table can declare. It follows the rows of a batch that has one of them. */
export interface AfterBatchHook {
  readonly after: readonly EventType[];
  statements(schema: SchemaName, commits: readonly RecordedCommit[]): Iterable<Write>;
  /** SQL that does the same for all rows of a replay, with `schema.` before the names of tables. */
  readonly afterLoad: string;
}

/** A projection of declared tables. They are written in this order: a table that counts rows of others stands before them. */
export function projectionOf({
  tables,
  afterBatch = [],
  ...about
}: Omit<Projection, 'tables' | 'write' | 'startLoad'> & {
  readonly tables: readonly Table[];
  readonly afterBatch?: readonly AfterBatchHook[];
}): Projection {
  const counts = countsOf(tables);
  const hearing = hearingOf(tables);
  return {
    ...about,
    tables: tables.map((table) => ({ ...sqlOf(table), indexedAfterLoad: table.appendedByReplay ?? false })),
    write: async (session, schema, commits) => {
      const fold = createFold(tables, hearing);
      for (const commit of commits) fold.add(commit);
      const statements = fold.take((table, changes) => writeRows(schema, table, changes, counts));
      for (const hook of afterBatch)
        if (commits.some(({ events }) => events.some(({ type }) => hook.after.includes(type))))
          statements.push(...hook.statements(schema, commits));
      await runAll(session, statements);
    },
    startLoad: (schema) =>
      startLoad(
        schema,
        tables.map(withoutCondition),
        tables.flatMap(({ name: table, unless = [] }) =>
          [unless].flat().map((condition) => `delete from schema.${table} new where ${condition}`),
        ),
        afterBatch,
      ),
  };
}

function withoutCondition(table: Table): Table {
  const { unless, ...plain } = table;
  return unless === undefined ? table : plain;
}

/** `leaveOut`: SQL that takes out what `unless` says, which asks tables that have no index before the end. */
function startLoad(
  schema: SchemaName,
  tables: readonly Table[],
  leaveOut: readonly string[],
  afterBatch: readonly AfterBatchHook[],
): Loader {
  const fold = createFold(tables);
  const appends = new Map(tables.filter((table) => table.appendedByReplay).map((table) => [table, createAppend(schema, table)]));
  return {
    add: fold.add,
    take() {
      const statements = fold.take((table, changes) => appends.get(table)?.rows(changes) ?? writeRows(schema, table, changes));
      return (session) => runAll(session, statements);
    },
    afterLoad: () => [
      ...[...appends.values()].flatMap((append) => append.afterLoad()),
      ...leaveOut,
      ...tables.flatMap(completeSql),
      ...countAllSql(countsOf(tables)),
      ...afterBatch.map(({ afterLoad }) => afterLoad),
    ],
  };
}

/** By the type of an event. Most tables hear of few: so another table costs the others nothing. */
function hearingOf(tables: readonly Table[]): ReadonlyMap<string, readonly Table[]> {
  const hearing = new Map<string, Table[]>();
  for (const table of tables) {
    for (const type of Object.keys({ ...table.addedBy, ...table.removedBy, ...table.changedBy }))
      hearing.set(type, [...(hearing.get(type) ?? []), table]);
  }
  return hearing;
}

function createFold(tables: readonly Table[], hearing = hearingOf(tables)) {
  const folds = new Map<Table, RowFold>();
  return {
    add({ commit, stream, time, events }: RecordedCommit): void {
      const user = userOfStream(stream);
      if (user === undefined) return;
      for (const [index, event] of events.entries()) {
        const about = { user, time, place: placeOfEvent(commit, index) };
        for (const table of hearing.get(event.type) ?? []) {
          let rows = folds.get(table);
          if (rows === undefined) folds.set(table, (rows = createRowFold(table)));
          rows.add(event, about);
        }
      }
    },
    take: (statementsOf: (table: Table, changes: RowChanges) => Write[]): Write[] =>
      tables.filter((table) => folds.has(table)).flatMap((table) => statementsOf(table, folds.get(table)!.take())),
  };
}
