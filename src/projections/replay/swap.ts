import type { Clock } from '../../platform/clock.ts';
import { findCheckpoint, lockSchemas, notifySwap } from '../runner/checkpoints.ts';
import { transferOwnership } from '../owner.ts';
import { DatabaseUnavailable, type Database, type Queryable } from '../postgres/database.ts';
import { databaseLockMs } from '../postgres/pg-database.ts';
import type { Projection, SchemaName } from '../projection.ts';
import { findTables } from './catalog.ts';
import { dropSchema } from './shadow.ts';

/**
 * The initial lock timeout of a swap. New readers queue behind the swap, so it gives up quickly and pauses for much longer before retrying.
 */
const swapLockMs = 15;
const swapPauseMs = 100;
/** Each attempt waits one millisecond longer, which stays well below PostgreSQL's one-second deadlock timeout. */
const swapLockAttemptsMax = 100;

/** The number of catch-up passes before the live checkpoint is locked. Each pass leaves less to apply. */
const catchUpPasses = 3;

/** The advisory lock that a swap holds exclusively. */
const swapLock = 7_254_113_020;

interface Incoming {
  readonly kind: 'shadow' | 'old';
  /** True if its rows were compared with the live rows and found equal. */
  readonly isEqual: boolean;
}

/**
 * Replaces the live schema in one transaction, and keeps the previous one as `_old`.
 *
 * Locking the live checkpoint stops the runner, so `advanceTo` can advance the incoming schema to exactly that position. If the log ends
 * before it, the live schema is dropped instead of kept: once the log has grown past it, nothing could detect that it was built from lost
 * commits.
 *
 * The swap increments the epoch and the generation. The runner is fenced off at its next commit, detects the swap and continues on the new
 * schema, and the gateways reload their caches. If the rows are identical, neither number changes.
 */
export async function swapIn(
  database: Database,
  clock: Clock,
  projection: Projection,
  { kind, isEqual }: Incoming,
  advanceTo: (db: Queryable, place: string | null) => Promise<void>,
): Promise<void> {
  const name = projection.schema;
  const incoming = `${name}_${kind}` as const;
  await database.transaction({}, async (db) => {
    await waitForLock(db, `pg_advisory_xact_lock(${swapLock})`);
    await notifySwap(db);
    await lockSchemas(db);
    await prepare(db, projection, kind);
    for (let done = 0; done < catchUpPasses; done++) await advanceTo(db, (await findCheckpoint(db, name))?.place ?? null);

    const [live] = await db.query<{ place: string | null; epoch: string; generation: string }>({
      text: 'select place, epoch, generation from starling.checkpoints where projection = $1 for update',
      values: [name],
    });
    await advanceTo(db, live?.place ?? null);
    const { place } = (await findCheckpoint(db, incoming))!;
    const isCoveredByLog = live?.place == null || (place !== null && BigInt(place) >= BigInt(live.place));
    const isSame = isEqual && place === live?.place && !(await projection.cleanUp?.isNeeded(db, incoming));
    if (live !== undefined) await lockTables(db, clock, projection, name);
    if (kind === 'old') await rename(db, incoming, `${name}_shadow`);
    if (!isCoveredByLog) await dropSchema(db, name);
    else if (live !== undefined) await rename(db, name, `${name}_old`);
    await rename(db, `${name}_shadow`, name);
    await transferOwnership(db, `${name}_old`);
    await db.query({
      text: 'update starling.checkpoints set epoch = $2::bigint + $4, generation = $3::bigint + $4 where projection = $1',
      values: [name, live?.epoch ?? 0, live?.generation ?? 0, isSame ? 0 : 1],
    });
  });
}

/** Makes swaps wait until the transaction ends. A swap would otherwise fail if the transaction reads the live tables for long. */
export function postponeSwaps(db: Queryable): Promise<void> {
  return waitForLock(db, `pg_advisory_xact_lock_shared(${swapLock})`);
}

async function waitForLock(db: Queryable, call: string): Promise<void> {
  await db.query({ text: `set local lock_timeout = 0; select ${call}; set local lock_timeout = ${databaseLockMs}` });
}

/** Does the potentially slow steps that block neither readers nor the runner. */
async function prepare(db: Queryable, projection: Projection, kind: Incoming['kind']): Promise<void> {
  const name = projection.schema;
  const hasLive = (await findCheckpoint(db, name)) !== undefined;
  // A replay that was killed may have left a shadow.
  if (kind === 'old') await dropSchema(db, `${name}_shadow`);
  else if (hasLive) await dropSchema(db, `${name}_old`);
  // Take these locks early, because autovacuum releases a table only after a lock request has waited for a second.
  await db.query({ text: await lockSql(db, projection, `${name}_${kind}`, 'access exclusive') });
  if (hasLive) await db.query({ text: await lockSql(db, projection, name, 'share update exclusive') });
  await transferOwnership(db, `${name}_${kind}`);
}

/** Omits missing tables, so that a replay can repair their schema. */
async function lockSql(db: Queryable, { tables }: Pick<Projection, 'tables'>, schema: SchemaName, mode: string): Promise<string> {
  const names = tables.map(({ name }) => name);
  const found = await findTables(db, schema, names);
  return found.length === 0 ? 'select' : `lock table ${found.join(', ')} in ${mode} mode`;
}

async function rename(db: Queryable, from: SchemaName, to: SchemaName): Promise<void> {
  await db.query({ text: `alter schema ${from} rename to ${to}` });
  await db.query({ text: 'update starling.checkpoints set projection = $2 where projection = $1', values: [from, to] });
}

/**
 * Waits for running queries and blocks new ones during the swap, so that no page combines old rows with the new checkpoint.
 * Queries lock their tables in arbitrary order, so this backs off before PostgreSQL would detect a deadlock.
 */
export async function lockTables(db: Queryable, clock: Clock, projection: Projection, schema: SchemaName): Promise<void> {
  // `verify` locks the first table to postpone a swap.
  const tables = projection.isOptional ? projection.tables.slice(0, 1) : projection.tables;
  const text = await lockSql(db, { tables }, schema, 'access exclusive');
  for (let attempts = 1; ; attempts += 1) {
    await db.query({ text: `savepoint before_lock; set local lock_timeout = ${swapLockMs + attempts}` });
    try {
      await db.query({ text });
      await db.query({ text: `release savepoint before_lock; set local lock_timeout = ${databaseLockMs}` });
      return;
    } catch (cause) {
      if (!(cause instanceof DatabaseUnavailable) || attempts === swapLockAttemptsMax) throw cause;
      await db.query({ text: 'rollback to savepoint before_lock' });
      await clock.sleep(swapPauseMs);
    }
  }
}
