import { runAll, type Queryable } from '../postgres/database.ts';
import type { SchemaName } from '../projection.ts';
import { collectCounts } from './count-sql.ts';
import { writeRows } from './table-sql.ts';
import type { ByEvent, EventContext, Row, RowChanges, Table } from './table.ts';
import type { DomainEvent } from '../../events/event-types.ts';

/** Reduces a sequence of events to their net changes to one table. */
export interface RowFold {
  /** Must be called in log order. */
  add(event: DomainEvent, context: EventContext): void;
  /** Returns the net changes since the previous call. */
  take(): RowChanges;
}

type AddedRow = { -readonly [Column in keyof Row]: Row[Column] };

export function createRowFold({ key, addedBy, removedBy, keepsRemovedIn, changedBy }: Table): RowFold {
  const [first, ...others] = key as [string, ...string[]];
  const keyOf = (row: Row): string => others.reduce((text, column) => `${text} ${row[column]}`, `${row[first]}`);
  let removed: Row[] = [];
  let added = new Map<string, AddedRow>();
  let changed = new Map<string, Row>();

  /** Cancels matching inserts from this batch. The deletion is still emitted, because part of the batch may have been applied before. */
  const remove = (match: Row, place: number) => {
    removed.push({ ...match, place });
    const columns = Object.keys(match);
    const candidates = key.every((column) => column in match) ? [keyOf(match)] : [...added.keys()];
    for (const candidate of candidates) {
      const row = added.get(candidate);
      if (row === undefined || !columns.every((column) => row[column] === match[column])) continue;
      if (keepsRemovedIn === undefined) added.delete(candidate);
      else row[keepsRemovedIn] ??= place;
    }
  };

  const append = (row: Row, place: number) => {
    // Mutate the row, which the handler has just created. Copying every row would make a replay 10% slower.
    const placed: AddedRow = Object.assign(row, { place });
    const id = keyOf(placed);
    if (!added.has(id)) added.set(id, placed);
  };

  const change = (row: Row, place: number) => {
    changed.set(keyOf(row), { ...changed.get(keyOf(row)), ...row, place });
  };

  return {
    add(event, context) {
      const { place } = context;
      forEachRow(removedBy, event, context, (match) => remove(match, place));
      forEachRow(addedBy, event, context, (row) => append(row, place));
      forEachRow(changedBy, event, context, (row) => change(row, place));
    },
    take() {
      const changes = { removed, added: [...added.values()], changed: [...changed.values()] };
      removed = [];
      added = new Map();
      changed = new Map();
      return changes;
    },
  };
}

function forEachRow(
  by: ByEvent<Row | readonly Row[]> | undefined,
  event: DomainEvent,
  context: EventContext,
  take: (row: Row) => void,
): void {
  // Each handler accepts only its own event type, which TypeScript cannot infer here.
  const rows = (by?.[event.type] as ((event: DomainEvent, context: EventContext) => Row | readonly Row[]) | undefined)?.(event, context);
  if (Array.isArray(rows)) for (const row of rows as readonly Row[]) take(row);
  else if (rows !== undefined) take(rows as Row);
}

/**
 * Applies the deletions and updates of synthetic events, including their effect on counters. Inserts are skipped, because the events are
 * not in the log.
 */
export async function applyRemovals(
  db: Queryable,
  schema: SchemaName,
  tables: readonly Table[],
  events: readonly { readonly event: DomainEvent; readonly context: EventContext }[],
): Promise<void> {
  const counts = collectCounts(tables);
  const statements = tables.flatMap((table) => {
    const fold = createRowFold(table);
    for (const { event, context } of events) fold.add(event, context);
    return writeRows(schema, table, { ...fold.take(), added: [] }, counts);
  });
  await runAll(db, statements);
}
