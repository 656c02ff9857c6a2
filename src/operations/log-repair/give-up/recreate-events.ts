import { decodeCommit, encodeCommit } from '../../../events/codec.ts';
import { LogCorrupt, type EventLog } from '../../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../../events/event-types.ts';
import { userStreamOf, type StreamName, type UserId } from '../../../events/ids.ts';
import { eventTypes, lossRules } from '../../../network/events.ts';
import type { Recreation, Row } from '../../../network/model/declarations/loss-rule.ts';
import { networkProjection } from '../../../network/tables.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { withRebuildConnection } from '../../verify/rebuild.ts';
import type { ReadModels } from '../read-models.ts';
import { appendRankOf } from './append-order.ts';
import { findCorruption } from '../../../projections/postgres/corruption.ts';
import { isMissingTable } from '../../../projections/postgres/failures.ts';

export interface Addition {
  readonly stream: StreamName;
  readonly event: DomainEvent;
}

export interface Recreated {
  readonly additions: readonly Addition[];
  /** The types whose loss the additions make up for. */
  readonly covered: ReadonlySet<EventType>;
}

const undefinedColumn = '42703';

interface Comparison extends Recreation {
  readonly type: EventType;
  readonly sql: string;
}

/** In the order in which their events are appended. */
export const recreations = [...lossRules]
  .flatMap(([type, rule]) => (typeof rule === 'string' ? [] : { ...rule, type: type as EventType }))
  .toSorted((one, other) => appendRankOf(one.type) - appendRankOf(other.type));

const comparisons: readonly Comparison[] = recreations.flatMap((rule) => rule.recreate.map((sql) => ({ ...rule, sql })));

/** Rebuilds the tables from the log with its placeholders, and returns the events that make them as strict as the live ones. */
export async function recreateEvents(log: EventLog, { database, network }: ReadModels, operation: OperationContext): Promise<Recreated> {
  const additions: Addition[] = [];
  const covered = new Set(recreations.map(({ type }) => type));
  // The erasures are repeated later, because they may depend on the deletions that are recreated here.
  await withRebuildConnection(networkProjection, { ...operation, log, scratch: database, mayHaveErasedContent: true }, async (db) => {
    await db.advanceTo(network.last);
    for (const comparison of comparisons) {
      const rows = await select(db, comparison, network.schema);
      // One lost event can affect several tables, as a lost lock does the follows after it.
      if (rows === undefined) covered.clear();
      for (const row of rows ?? []) {
        const stream = (row['stream'] as StreamName | undefined) ?? userStreamOf(row['owner'] as UserId);
        const event = toEvent(comparison, comparison.complete?.(row) ?? row, stream);
        if (event) additions.push({ stream, event });
        else covered.clear();
      }
    }
  });
  return { additions, covered };
}

/** Returns undefined if the live table is damaged or lacks a column. If an earlier release had no such table, it had no such events. */
async function select(db: Queryable, { sql }: Comparison, schema: string): Promise<Row[] | undefined> {
  // The quotes keep the connection from redirecting the live schema to the rebuilt tables.
  const query = sql.replaceAll('live.', `"${schema}".`).replaceAll('rebuilt.', 'pg_temp.');
  await db.query({ text: 'savepoint comparison' });
  try {
    return (await db.query<{ row: Row }>({ text: `select to_json(found) as row from (${query}) found` })).map(({ row }) => row);
  } catch (error) {
    const isAbsent = isMissingTable(error) && schema !== networkProjection.schema;
    if (!isAbsent && !findCorruption(error) && (error as { code?: string }).code !== undefinedColumn) throw error;
    await db.query({ text: 'rollback to comparison' });
    return isAbsent ? [] : undefined;
  }
}

/** Returns undefined if the log could not read the event back. */
function toEvent({ type, nullable = [] }: Comparison, row: Row, stream: StreamName): DomainEvent | undefined {
  const values = Object.entries(row).filter(([name, value]) => value !== null || nullable.includes(name));
  const events = [{ ...Object.fromEntries(values), type } as DomainEvent] as const;
  try {
    return decodeCommit(encodeCommit({ stream, firstVersion: 0, predecessor: null, time: 0, events }, eventTypes), 1, eventTypes).events[0];
  } catch (error) {
    if (error instanceof LogCorrupt) return undefined;
    throw error;
  }
}
