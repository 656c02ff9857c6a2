import type { SchemaName } from '../projection.ts';
import type { RunId } from '../../events/ids.ts';
import { plainArray, runAll, type Queryable } from '../postgres/database.ts';
import { inSchema } from '../tables/table-sql.ts';
import { toTableSql } from '../tables/table.ts';
import type { AssignedEvent } from './runs.ts';

// Events are counted per second, and every second is rolled up into its run's total and peak. A second's own count is needed only while
// more events can arrive for it, so the counts are kept in a ring buffer, where a later second takes over the slot of an old one. Unlike a
// cutoff time, this gives the same rows for any batch boundaries, and a timestamp far in the future cannot expire the current seconds.

/**
 * About 15 minutes, which is how late an event can be and still count toward its second's peak. The number is prime, so that two nodes
 * whose clocks differ by whole hours do not compete for a slot.
 */
export const secondSlots = 907;

/** Recent event counts per second and event type. */
export const seconds = toTableSql({
  name: 'seconds',
  columns: {
    type: 'text collate "C" not null',
    slot: 'int not null',
    run_id: 'uuid not null',
    // Since the epoch.
    second: 'bigint not null',
    amount: 'bigint not null',
    // The packed position of the last event that was counted in this slot, which makes counting idempotent.
    place: 'bigint not null',
  },
  key: ['type', 'slot'],
  fillfactor: 80,
});

/** The rollup: event counts per run and event type. */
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

interface Slot {
  readonly type: string;
  readonly slot: number;
  run: RunId;
  second: number;
  amount: number;
  place: number;
}

interface Total {
  readonly run: RunId;
  readonly type: string;
  amount: number;
  peak: number;
}

/** Adds events to the per-second and per-run counts, skipping any that were already counted. */
export async function countEvents(db: Queryable, schema: SchemaName, events: readonly AssignedEvent[]): Promise<void> {
  const slots = new Map<string, Slot>();
  const slotOfEvent = events.map(({ run, type, time }) => {
    const slot = secondOf(time) % secondSlots;
    return getOrAdd(slots, `${type} ${slot}`, { type, slot, run, second: 0, amount: 0, place: 0 });
  });
  for (const stored of await readSlots(db, schema, [...slots.values()])) Object.assign(slots.get(`${stored.type} ${stored.slot}`)!, stored);

  const totals = new Map<string, Total>();
  for (const [index, { run, type, time, place }] of events.entries()) {
    const [slot, second] = [slotOfEvent[index]!, secondOf(time)];
    if (place <= slot.place) continue;
    if (slot.run !== run || slot.second !== second) Object.assign(slot, { run, second, amount: 0 });
    slot.amount += 1;
    slot.place = place;
    const total = getOrAdd(totals, `${run} ${type}`, { run, type, amount: 0, peak: 0 });
    total.amount += 1;
    total.peak = Math.max(total.peak, slot.amount);
  }
  if (totals.size > 0) await writeCounts(db, schema, [...slots.values()], [...totals.values()]);
}

function readSlots(db: Queryable, schema: SchemaName, wanted: readonly Slot[]): Promise<readonly Slot[]> {
  return db.query<Slot>({
    name: `${schema} read-slots`,
    text: inSchema(
      `select type, slot, run_id as run, second::float8, amount::float8, place::float8
       from unnest($1::text[], $2::int[]) as wanted (type, slot) join schema.seconds using (type, slot)`,
      schema,
    ),
    values: toColumns(wanted, ['type', 'slot']),
  });
}

async function writeCounts(db: Queryable, schema: SchemaName, slots: readonly Slot[], totals: readonly Total[]): Promise<void> {
  await runAll(db, [
    {
      name: `${schema} count-events`,
      text: inSchema(
        `with slots as (
         insert into schema.seconds (type, slot, run_id, second, amount, place)
         select * from unnest($1::text[], $2::int[], $3::uuid[], $4::bigint[], $5::bigint[], $6::bigint[])
         on conflict (type, slot) do update
           set run_id = excluded.run_id, second = excluded.second, amount = excluded.amount, place = excluded.place
       )
       insert into schema.types as known (run_id, type, amount, peak)
       select * from unnest($7::uuid[], $8::text[], $9::bigint[], $10::bigint[])
       on conflict (run_id, type) do update set amount = known.amount + excluded.amount, peak = greatest(known.peak, excluded.peak)`,
        schema,
      ),
      values: [
        ...toColumns(slots, ['type', 'slot', 'run', 'second', 'amount', 'place']),
        ...toColumns(totals, ['run', 'type', 'amount', 'peak']),
      ],
    },
  ]);
}

const secondOf = (time: number): number => Math.floor(time / 1_000);

function getOrAdd<Value>(map: Map<string, Value>, key: string, initial: Value): Value {
  if (!map.has(key)) map.set(key, initial);
  return map.get(key)!;
}

function toColumns<Name extends string>(rows: readonly Record<NoInfer<Name>, string | number>[], names: readonly Name[]): string[] {
  return names.map((name) => plainArray(rows.map((row) => row[name])));
}
