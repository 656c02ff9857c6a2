import type { SchemaName } from '../projection.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import type { EventType } from '../../events/event-types.ts';
import type { RunId } from '../../events/ids.ts';
import { placeOfEvent } from '../../events/position.ts';
import { plainArray } from '../postgres/database.ts';
import type { Session } from '../postgres/database.ts';
import { inSchema } from '../tables/table-sql.ts';
import { sqlOf } from '../tables/table.ts';

/** A run lasts from a start of the system to its end. Times are milliseconds since the epoch. */
export const runs = sqlOf({
  name: 'runs',
  columns: {
    id: 'uuid not null',
    place: 'bigint not null',
    started_at: 'bigint not null',
    // Null while it is open.
    ended_at: 'bigint',
    // Null before the first event.
    last_event_at: 'bigint',
    label: 'text not null',
  },
  key: ['id'],
  uniqueIndexes: { runs_by_place: '(place)' },
});

export interface EventOfRun {
  readonly run: RunId;
  readonly type: EventType;
  readonly time: number;
  readonly place: number;
}

/**
 * An event belongs to the run started last, also when that one has ended: a command may still arrive while a system stops. Events before the first
 * run belong to none. `before`: the run started last before these commits.
 */
export function eventsOfRuns(commits: readonly RecordedCommit[], before: RunId | undefined): EventOfRun[] {
  const found: EventOfRun[] = [];
  let run = before;
  for (const { commit, time, events } of commits) {
    for (const [index, event] of events.entries()) {
      if (event.type === 'RunStarted') run = event.runId;
      else if (event.type !== 'RunEnded' && run !== undefined)
        found.push({ run, type: event.type, time, place: placeOfEvent(commit, index) });
    }
  }
  return found;
}

/** The run started last before a commit: found by place, so that commits applied again count for the same run. */
export async function findRunBefore(session: Session, schema: SchemaName, commit: number): Promise<RunId | undefined> {
  const [run] = await session.query<{ id: RunId }>({
    name: `${schema} run-before`,
    text: inSchema('select id from schema.runs where place < $1 order by place desc limit 1', schema),
    values: [placeOfEvent(commit, 0)],
  });
  return run?.id;
}

export async function startAndEndRuns(session: Session, schema: SchemaName, commits: readonly RecordedCommit[]): Promise<void> {
  for (const { commit, time, events } of commits) {
    for (const [index, event] of events.entries()) {
      if (event.type === 'RunStarted') {
        await session.query({
          text: inSchema(
            'insert into schema.runs (id, place, started_at, label) values ($1, $2, $3, $4) on conflict (id) do nothing',
            schema,
          ),
          values: [event.runId, placeOfEvent(commit, index), time, event.label],
        });
      } else if (event.type === 'RunEnded') {
        // The first end holds.
        await session.query({
          text: inSchema('update schema.runs set ended_at = $2 where id = $1 and ended_at is null', schema),
          values: [event.runId, event.endedAt],
        });
      }
    }
  }
}

export async function noteLastEvents(session: Session, schema: SchemaName, events: readonly EventOfRun[]): Promise<void> {
  const last = new Map<RunId, number>();
  for (const { run, time } of events) last.set(run, Math.max(time, last.get(run) ?? time));
  await session.query({
    name: `${schema} note-last-events`,
    text: inSchema(
      `update schema.runs set last_event_at = greatest(last_event_at, last.time)
       from unnest($1::uuid[], $2::bigint[]) as last (id, time) where runs.id = last.id`,
      schema,
    ),
    values: [plainArray([...last.keys()]), plainArray([...last.values()])],
  });
}
