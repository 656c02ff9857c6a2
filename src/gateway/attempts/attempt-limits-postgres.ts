import { createHash } from 'node:crypto';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { Database, Queryable } from '../../projections/postgres/database.ts';
import type { Attempt, AttemptLimits } from './attempt-limits.ts';
import { clientSubnet } from './client-network.ts';
import type { Siblings } from '../siblings.ts';
import { createLoginQueue } from './login-queue.ts';

interface Counter {
  readonly key: Buffer;
  readonly max: number;
}

/**
 * Fixed-window counters in `starling.log_in_attempts`. Each window starts with its first attempt. A window that starts more than one window
 * length in the future came from a fast clock and is ignored, or it would lock users out until then.
 *
 * A login counts against three limits: handle and IP address together, IP address, and handle. An attempt that exceeds one counts against
 * none. A single IP address can therefore lock only itself out of an account. Locking out the owner takes at least ten addresses.
 *
 * `namespace` is the user id namespace. It salts the keys, so they cannot be matched with those of another installation.
 */
export function createPostgresAttemptLimits(ports: {
  database: Database;
  clock: Clock;
  namespace: string;
  siblings?: Siblings | undefined;
}): AttemptLimits {
  const { database, clock, namespace } = ports;
  const counter = (max: number, ...keyParts: string[]): Counter => ({
    key: createHash('sha256')
      .update([namespace, ...keyParts].join('\n'))
      .digest(),
    max,
  });
  const loginCounters = (handle: string, address: string) =>
    [
      counter(limits.logInAttemptsPerHandleMax, 'handle at address', handle, clientSubnet(address)),
      counter(limits.logInAttemptsPerAddressMax, 'address', clientSubnet(address)),
      counter(limits.logInAttemptsPerHandleAnywhereMax, 'handle', handle),
    ] as const;

  /** Writes nothing if a limit is already reached, so a rate-limited client cannot create a row for every handle it tries. */
  async function count(counters: readonly Counter[]): Promise<Attempt> {
    const now = clock.now();
    const rejected = await findExhausted(database, counters, now);
    if (rejected !== undefined) return rejected;
    try {
      await withAsyncCommit(async (db) => {
        // Rows are always locked in the same order, to avoid deadlocks.
        for (const each of counters) await increment(db, each, now);
      });
      return { allowed: true };
    } catch (error) {
      if (error instanceof CounterFull) return rateLimited(error.windowStart, now);
      throw error;
    }
  }

  /** Skips waiting for fsync, so a database crash may lose a few attempts. */
  function withAsyncCommit<T>(work: (db: Queryable) => Promise<T>): Promise<T> {
    return database.transaction({ synchronousCommit: false }, work);
  }

  return {
    enqueue: createLoginQueue(ports.siblings),

    logIn: (handle, address) => count(loginCounters(handle, address)),

    async loggedIn(handle, address) {
      const [handleAndAddress, ...others] = loginCounters(handle, address);
      await withAsyncCommit(async (db) => {
        await reset(db, handleAndAddress);
        for (const each of others) await decrement(db, each);
      });
    },

    async refund(handle, address) {
      await withAsyncCommit(async (db) => {
        for (const each of loginCounters(handle, address)) await decrement(db, each);
      });
    },

    register: (address) => count([counter(limits.registrationsPerAddressMax, 'register', clientSubnet(address))]),

    app: (address) => count([counter(limits.appsPerAddressMax, 'app', clientSubnet(address))]),

    report: (userId) => count([counter(limits.reportsPerUserMax, 'report', userId)]),
  };
}

export async function deleteOldAttempts(database: Database, now: number): Promise<void> {
  await database.query({ text: 'delete from starling.log_in_attempts where window_start <= $1', values: [now - limits.logInWindowMs] });
}

async function findExhausted(db: Queryable, counters: readonly Counter[], now: number): Promise<Attempt | undefined> {
  const rows = await db.query<{ window_start: string }>({
    name: 'find-full-attempts',
    text: `select window_start from starling.log_in_attempts attempts join unnest($1::bytea[], $2::integer[]) as counters (key, max) using (key)
      where attempts.count >= counters.max and attempts.window_start > $3 and attempts.window_start < $4 order by window_start desc limit 1`,
    values: [counters.map(({ key }) => key), counters.map(({ max }) => max), now - limits.logInWindowMs, now + limits.logInWindowMs],
  });
  return rows[0] && rateLimited(Number(rows[0].window_start), now);
}

/** Thrown to roll back the transaction, so that a rejected attempt increments no counter. */
class CounterFull extends Error {
  readonly windowStart: number;
  constructor(windowStart: number) {
    super('too many attempts');
    this.windowStart = windowStart;
  }
}

/** @throws {CounterFull} */
async function increment(db: Queryable, { key, max }: Counter, now: number): Promise<void> {
  const [row] = await db.query<{ window_start: string; count: number }>({
    name: 'count-attempt',
    text: `insert into starling.log_in_attempts as attempts (key, window_start, count) values ($1, $2, 1)
      on conflict (key) do update set
        count = case when attempts.window_start > $3 and attempts.window_start < $4 then attempts.count + 1 else 1 end,
        window_start = case when attempts.window_start > $3 and attempts.window_start < $4 then attempts.window_start else $2 end
      returning window_start, count`,
    values: [key, now, now - limits.logInWindowMs, now + limits.logInWindowMs],
  });
  if (row!.count > max) throw new CounterFull(Number(row!.window_start));
}

async function reset(db: Queryable, { key }: Counter): Promise<void> {
  await db.query({ name: 'forget-attempts', text: 'delete from starling.log_in_attempts where key = $1', values: [key] });
}

async function decrement(db: Queryable, { key }: Counter): Promise<void> {
  const text = 'update starling.log_in_attempts set count = greatest(count - 1, 0) where key = $1';
  await db.query({ name: 'take-back-attempt', text, values: [key] });
}

function rateLimited(windowStart: number, now: number): Attempt {
  return { allowed: false, retryAfterMs: Math.max(1, windowStart + limits.logInWindowMs - now) };
}
