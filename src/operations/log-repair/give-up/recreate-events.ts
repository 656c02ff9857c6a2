import { decodeCommit, encodeCommit } from '../../../events/codec.ts';
import { LogCorrupt, type EventLog } from '../../../events/event-log.ts';
import type { DomainEvent, EventType } from '../../../events/event-types.ts';
import { userStreamOf, type StreamName, type UserId } from '../../../events/ids.ts';
import { mentionedHandles } from '../../../network/content/posts/details.ts';
import { eventTypes } from '../../../network/events.ts';
import { networkProjection } from '../../../network/tables.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { withRebuildConnection } from '../../verify/rebuild.ts';
import type { ReadModels } from '../read-models.ts';
import { restrictions, type Restriction } from './restrictions.ts';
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

type Row = Readonly<Record<string, unknown>>;

/** Rebuilds the tables from the log with its placeholders, and returns the events that make them as strict as the live ones. */
export async function recreateEvents(log: EventLog, { database, network }: ReadModels, operation: OperationContext): Promise<Recreated> {
  const additions: Addition[] = [];
  const covered = new Set(restrictions.map(({ type }) => type));
  // The erasures are repeated later, because they may depend on the deletions that are recreated here.
  await withRebuildConnection(networkProjection, { ...operation, log, scratch: database, mayHaveErasedContent: true }, async (db) => {
    await db.advanceTo(network.last);
    for (const restriction of restrictions) {
      const rows = await select(db, restriction, network.schema);
      // One lost event can affect several tables, as a lost lock does the follows after it.
      if (rows === undefined) covered.clear();
      for (const row of rows ?? []) {
        const stream = (row['stream'] as StreamName | undefined) ?? userStreamOf(row['owner'] as UserId);
        const event = toEvent(restriction, restriction.type === 'PostEdited' ? withoutNewMentions(row) : row, stream);
        if (event) additions.push({ stream, event });
        else covered.clear();
      }
    }
  });
  return { additions, covered };
}

/** Returns undefined if the live table is damaged or lacks a column. If an earlier release had no such table, it had no such events. */
async function select(db: Queryable, { sql }: Restriction, schema: string): Promise<Row[] | undefined> {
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

/** A mention can give access to a post. The edit must therefore end those that it drops, and add none. */
function withoutNewMentions(row: Row): Row {
  const edit = row as unknown as Extract<DomainEvent, { type: 'PostEdited' }>;
  return { ...row, formerHandles: [...new Set([...(edit.formerHandles ?? []), ...mentionedHandles(edit)])] };
}

/** Returns undefined if the log could not read the event back. */
function toEvent({ type, nullable = [] }: Restriction, row: Row, stream: StreamName): DomainEvent | undefined {
  const values = Object.entries(row).filter(([name, value]) => value !== null || nullable.includes(name));
  const events = [{ ...Object.fromEntries(values), type } as DomainEvent] as const;
  try {
    return decodeCommit(encodeCommit({ stream, firstVersion: 0, predecessor: null, time: 0, events }, eventTypes), 1, eventTypes).events[0];
  } catch (error) {
    if (error instanceof LogCorrupt) return undefined;
    throw error;
  }
}
