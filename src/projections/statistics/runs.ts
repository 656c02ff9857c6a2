import type { SchemaName } from '../projection.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import type { EventType } from '../../events/event-types.ts';
import { packEventPosition } from '../../events/position.ts';
import { plainArray, runAll, type Queryable } from '../postgres/database.ts';
import { inSchema } from '../tables/table-sql.ts';
import { toTableSql } from '../tables/table.ts';
import { rewindsStream, type RunId } from '../../events/ids.ts';

/** A run is the period from a start of the system until its shutdown. Times are in milliseconds since the epoch. */
export const runs = toTableSql({
  name: 'runs',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    started_at: 'bigint not null',
    // Null while the run is open.
    ended_at: 'bigint',
    // The earliest and latest timestamps. Null before the first event.
    first_event_at: 'bigint',
    last_event_at: 'bigint',
    label: 'text not null',
  },
  key: ['id'],
  uniqueIndexes: { runs_by_place: '(place)' },
});

/** Holds the counts of the settings that a node records before its run starts. Only a repair reads them, to learn what the log has lost. */
export const noRun = '00000000-0000-0000-0000-000000000000' as RunId;

export interface AssignedEvent {
  readonly run: RunId;
  readonly type: EventType;
  readonly time: number;
  readonly place: number;
}

/**
 * Assigns each event to the most recently started run, even if that run has ended, because commands can still arrive during shutdown.
 * Events before the first run are skipped, and so are rewinds, which happen between runs.
 * `before` is the last run that started before these commits.
 */
export function assignEventsToRuns(commits: readonly RecordedCommit[], before: RunId | undefined): AssignedEvent[] {
  const found: AssignedEvent[] = [];
  let run = before;
  for (const { stream, commit, time, events } of commits) {
    if (stream === rewindsStream) continue;
    for (const [index, event] of events.entries()) {
      if (event.type === 'RunStarted') run = event.runId;
      else if (event.type !== 'RunEnded' && run !== undefined)
        found.push({
          run: event.type === 'SettingRemembered' ? noRun : run,
          type: event.type === 'EventErased' ? (event.erasedType as EventType) : event.type,
          time,
          place: packEventPosition(commit, index),
        });
    }
  }
  return found;
}

/** Returns the last run that started before a commit. It searches by place, so that reapplied commits are assigned to the same run. */
export async function findRunBefore(db: Queryable, schema: SchemaName, commit: number): Promise<RunId | undefined> {
  const [run] = await db.query<{ id: RunId }>({
    name: `${schema} run-before`,
    text: inSchema('select id from schema.runs where place < $1 order by place desc limit 1', schema),
    values: [packEventPosition(commit, 0)],
  });
  return run?.id;
}

export async function startAndEndRuns(db: Queryable, schema: SchemaName, commits: readonly RecordedCommit[]): Promise<void> {
  for (const { commit, time, events } of commits) {
    for (const [index, event] of events.entries()) {
      if (event.type === 'RunStarted') {
        await db.query({
          text: inSchema(
            'insert into schema.runs (id, place, started_at, label) values ($1, $2, $3, $4) on conflict (id) do nothing',
            schema,
          ),
          values: [event.runId, packEventPosition(commit, index), time, event.label],
        });
      } else if (event.type === 'RunEnded') {
        // If a run is ended twice, the first time wins.
        await db.query({
          text: inSchema('update schema.runs set ended_at = $2 where id = $1 and ended_at is null', schema),
          values: [event.runId, event.endedAt],
        });
      }
    }
  }
}

export async function recordEventTimes(db: Queryable, schema: SchemaName, events: readonly AssignedEvent[]): Promise<void> {
  const [earliest, latest] = [new Map<RunId, number>(), new Map<RunId, number>()];
  for (const { run, time } of events) {
    earliest.set(run, Math.min(time, earliest.get(run) ?? time));
    latest.set(run, Math.max(time, latest.get(run) ?? time));
  }
  await runAll(db, [
    {
      name: `${schema} record-event-times`,
      text: inSchema(
        `update schema.runs set first_event_at = least(first_event_at, earliest), last_event_at = greatest(last_event_at, latest)
       from unnest($1::uuid[], $2::bigint[], $3::bigint[]) as batch (id, earliest, latest) where runs.id = batch.id`,
        schema,
      ),
      values: [plainArray([...latest.keys()]), plainArray([...earliest.values()]), plainArray([...latest.values()])],
    },
  ]);
}
