import type { SchemaName } from '../projection.ts';
import type { EventType } from '../../events/event-types.ts';
import type { RunId } from '../../events/ids.ts';
import { plainArray } from '../postgres/database.ts';
import type { Queryable } from '../postgres/database.ts';
import { inSchema } from '../tables/table-sql.ts';
import { toTableSql } from '../tables/table.ts';
import type { AssignedEvent } from './runs.ts';

/** Event counts per run, second and event type. The number of rows does not depend on the event rate. */
export const seconds = toTableSql({
  name: 'seconds',
  columns: {
    run_id: 'uuid not null',
    // Since the epoch.
    second: 'bigint not null',
    type: 'text collate "C" not null',
    amount: 'bigint not null',
    // The packed position of the last counted event, which makes counting idempotent.
    place: 'bigint not null',
  },
  key: ['run_id', 'second', 'type'],
});

interface EventBucket {
  readonly run: RunId;
  readonly second: number;
  readonly type: EventType;
  /** The packed positions of the events, in ascending order. */
  readonly places: readonly number[];
}

/** Adds events to the per-second and per-run counts, skipping any that were already counted. */
export async function countEvents(db: Queryable, schema: SchemaName, events: readonly AssignedEvent[]): Promise<void> {
  const counted = groupBySecond(events);
  const known = await db.query<{ run_id: string; second: string; type: string; place: string }>({
    name: `${schema} last-counted`,
    text: inSchema(
      `select known.run_id, known.second, known.type, known.place
       from unnest($1::uuid[], $2::bigint[], $3::text[]) as counted (run_id, second, type) join schema.seconds known using (run_id, second, type)`,
      schema,
    ),
    values: keysOf(counted),
  });
  const lastCounted = new Map(known.map((row) => [keyOf(row.run_id, row.second, row.type), Number(row.place)]));
  const added = counted.flatMap((each) => {
    const last = lastCounted.get(keyOf(each.run, each.second, each.type)) ?? 0;
    const places = each.places[0]! > last ? each.places : each.places.filter((place) => place > last);
    return places.length > 0 ? [{ ...each, places }] : [];
  });
  if (added.length === 0) return;
  await db.query({
    name: `${schema} count-events`,
    text: inSchema(addCountsSql, schema),
    values: [...keysOf(added), plainArray(added.map(({ places }) => places.length)), plainArray(added.map(({ places }) => places.at(-1)!))],
  });
}

/**
 * Updates the per-run totals. Expects two CTEs: `new` with the per-second increments, and `changed` with the resulting per-second counts.
 */
export const updateTypeTotalsSql = `
  insert into schema.types as known (run_id, type, amount, peak)
  select run_id, type, sum(new.amount), max(changed.amount) from new join changed using (run_id, second, type) group by 1, 2
  on conflict (run_id, type) do update set amount = known.amount + excluded.amount, peak = greatest(known.peak, excluded.peak)`;

const addCountsSql = `
  with new as (select * from unnest($1::uuid[], $2::bigint[], $3::text[], $4::bigint[], $5::bigint[]) as new (run_id, second, type, amount, place)),
  changed as (
    insert into schema.seconds as known (run_id, second, type, amount, place) select * from new
    on conflict (run_id, second, type) do update set amount = known.amount + excluded.amount, place = excluded.place
    returning run_id, second, type, amount
  )
  ${updateTypeTotalsSql}`;

function groupBySecond(events: readonly AssignedEvent[]): EventBucket[] {
  const found = new Map<string, EventBucket & { readonly places: number[] }>();
  let last: (EventBucket & { readonly places: number[] }) | undefined;
  for (const { run, type, time, place } of events) {
    const second = Math.floor(time / 1_000);
    // Consecutive events usually belong to the same group.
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

function keysOf(counted: readonly EventBucket[]): string[] {
  return [
    plainArray(counted.map(({ run }) => run)),
    plainArray(counted.map(({ second }) => second)),
    plainArray(counted.map(({ type }) => type)),
  ];
}

/** Event counts per run and event type. They are maintained incrementally, because a long run has too many seconds to sum on demand. */
export const types = toTableSql({
  name: 'types',
  columns: {
    run_id: 'uuid not null',
    type: 'text collate "C" not null',
    amount: 'bigint not null',
    // The highest count in any one second.
    peak: 'bigint not null',
  },
  key: ['run_id', 'type'],
});
