import type { Queryable } from '../projections/postgres/database.ts';
import type { StateTable } from './model/declarations/state-table.ts';

/** Corrects the times that were written while PostgreSQL's clock was ahead. Returns the number of changed values. */
export async function correctFutureTimes(db: Queryable, { name, timers = {} }: StateTable): Promise<number> {
  let count = 0;
  for (const [column, timer] of Object.entries(timers)) {
    // Unlike `now()`, this is never earlier than the time at which a visible row was written.
    const latest = `(select clock_timestamp() + interval '${'waitMsMax' in timer ? timer.waitMsMax : timer.lifetimeMsMax} ms')`;
    const corrected = 'waitMsMax' in timer ? 'now()' : latest;
    count += (await db.query({ text: `update ${name} set ${column} = ${corrected} where ${column} > ${latest} returning 1` })).length;
  }
  return count;
}
