import type { Projection, SchemaName } from '../projection.ts';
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

/** How many events of each type each second of a run has: few rows, however many events come. */
export const seconds = sqlOf({
  name: 'seconds',
  columns: {
    run_id: 'uuid not null',
    // Since the epoch.
    second: 'bigint not null',
    type: 'text collate "C" not null',
    amount: 'bigint not null',
    // Of the last event that is counted here, so that no event counts twice.
    place: 'bigint not null',
  },
  key: ['run_id', 'second', 'type'],
});

interface Second {
  readonly run: RunId;
  readonly second: number;
  readonly type: EventType;
  /** Of each event, rising. */
  readonly places: readonly number[];
}

/** Counts the events that come after the last one counted in their second, there and in the sums of the run. */
export async function countEvents(session: Session, schema: SchemaName, events: readonly EventOfRun[]): Promise<void> {
  const counted = groupBySecond(events);
  const known = await session.query<{ run_id: string; second: string; type: string; place: string }>({
    name: `${schema} last-counted`,
    text: inSchema(
      `select known.run_id, known.second, known.type, known.place
       from unnest($1::uuid[], $2::bigint[], $3::text[]) as counted (run_id, second, type) join schema.seconds known using (run_id, second, type)`,
      schema,
    ),
    values: keysOf(counted),
  });
  const lastOf = new Map(known.map((row) => [keyOf(row.run_id, row.second, row.type), Number(row.place)]));
  const added = counted.flatMap((each) => {
    const last = lastOf.get(keyOf(each.run, each.second, each.type)) ?? 0;
    const places = each.places[0]! > last ? each.places : each.places.filter((place) => place > last);
    return places.length > 0 ? [{ ...each, places }] : [];
  });
  if (added.length === 0) return;
  await session.query({
    name: `${schema} count-events`,
    text: inSchema(adding, schema),
    values: [...keysOf(added), plainArray(added.map(({ places }) => places.length)), plainArray(added.map(({ places }) => places.at(-1)!))],
  });
}

/** Follows the seconds: `new` is what is added to them, and `changed` what they hold then. */
export const addingToTypes = `
  insert into schema.types as known (run_id, type, amount, peak)
  select run_id, type, sum(new.amount), max(changed.amount) from new join changed using (run_id, second, type) group by 1, 2
  on conflict (run_id, type) do update set amount = known.amount + excluded.amount, peak = greatest(known.peak, excluded.peak)`;

const adding = `
  with new as (select * from unnest($1::uuid[], $2::bigint[], $3::text[], $4::bigint[], $5::bigint[]) as new (run_id, second, type, amount, place)),
  changed as (
    insert into schema.seconds as known (run_id, second, type, amount, place) select * from new
    on conflict (run_id, second, type) do update set amount = known.amount + excluded.amount, place = excluded.place
    returning run_id, second, type, amount
  )
  ${addingToTypes}`;

function groupBySecond(events: readonly EventOfRun[]): Second[] {
  const found = new Map<string, Second & { readonly places: number[] }>();
  let last: (Second & { readonly places: number[] }) | undefined;
  for (const { run, type, time, place } of events) {
    const second = Math.floor(time / 1_000);
    // Most events are like the one before them.
    if (last?.second !== second || last.type !== type || last.run !== run) {
      const key = keyOf(run, second, type);
      last = found.get(key) ?? { run, second, type, places: [] };
      found.set(key, last);
    }
    last.places.push(place);
  }
  return [...found.values()];
}

function keyOf(run: string, second: number | string, type: string): string {
  return `${run} ${second} ${type}`;
}

function keysOf(counted: readonly Second[]): string[] {
  return [
    plainArray(counted.map(({ run }) => run)),
    plainArray(counted.map(({ second }) => second)),
    plainArray(counted.map(({ type }) => type)),
  ];
}

/** How many events of each type a run has: sums over its seconds, kept with them, since a long run has many. */
export const types = sqlOf({
  name: 'types',
  columns: {
    run_id: 'uuid not null',
    type: 'text collate "C" not null',
    amount: 'bigint not null',
    // The most in one second.
    peak: 'bigint not null',
  },
  key: ['run_id', 'type'],
});

/** How many events of which type in which second, by the events' own times, so that a replay gives the same figures. */
export const statisticsProjection: Projection = {
  name: 'statistics',
  schema: 'statistics',
  version: 1,
  // Nobody reads statistics so soon.
  restMs: { min: 20, max: 100, unawaited: 250 },
  tables: [runs, seconds, types],
  write: async (session, schema, commits) => {
    const events = eventsOfRuns(commits, await findRunBefore(session, schema, commits[0]!.commit));
    await startAndEndRuns(session, schema, commits);
    if (events.length === 0) return;
    await noteLastEvents(session, schema, events);
    await countEvents(session, schema, events);
  },
};
