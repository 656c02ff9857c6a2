import { createHash } from 'node:crypto';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { Database, Session } from '../../projections/postgres/database.ts';
import type { Attempt, AttemptLimits } from './attempt-limits.ts';
import { networkOf } from './client-network.ts';
import { isRegistrationOpen } from '../sessions/operator-locks.ts';
import type { Siblings } from '../siblings.ts';
import { createTurns } from './log-in-turns.ts';

interface Counter {
  readonly key: Buffer;
  readonly max: number;
}

/**
 * Counters in the table `starling.log_in_attempts`, each for a window that begins with its first attempt. A window that begins more than its length after
 * now was opened by a clock that ran ahead: it counts no more, or it would lock users out until that time has come.
 *
 * A log-in counts for the handle at this address, then for the address, then for the handle from anywhere. It stops at the first that is full. So one
 * address can lock a handle for itself, but not for its owner elsewhere: that takes ten and more addresses.
 *
 * `namespace`: of user ids. Hashes made with it cannot be looked up in those of another system.
 */
export function createPostgresAttemptLimits(ports: {
  database: Database;
  clock: Clock;
  namespace: string;
  siblings?: Siblings | undefined;
}): AttemptLimits {
  const { database, clock, namespace } = ports;
  const counter = (max: number, ...about: string[]): Counter => ({
    key: createHash('sha256')
      .update([namespace, ...about].join('\n'))
      .digest(),
    max,
  });
  const countersOf = (handle: string, address: string) =>
    [
      counter(limits.logInAttemptsPerHandleMax, 'handle at address', handle, networkOf(address)),
      counter(limits.logInAttemptsPerAddressMax, 'address', networkOf(address)),
      counter(limits.logInAttemptsPerHandleAnywhereMax, 'handle', handle),
    ] as const;

  /** Where a counter was full before, nothing is written: refused clients must not leave a row for each new handle that they try. */
  async function count(counters: readonly Counter[]): Promise<Attempt> {
    const now = clock.now();
    const refused = await findFull(database, counters, now);
    if (refused !== undefined) return refused;
    try {
      await withoutSync(async (session) => {
        // All take their rows in the same order, so that no two log-ins wait for each other.
        for (const each of counters) await countOne(session, each, now);
      });
      return { allowed: true };
    } catch (error) {
      if (error instanceof CounterFull) return refusal(error.windowStart, now);
      throw error;
    }
  }

  /** Without waiting for the disk: a crash of the database may lose a few attempts. */
  function withoutSync<T>(work: (session: Session) => Promise<T>): Promise<T> {
    return database.transaction({ synchronousCommit: false }, work);
  }

  return {
    inTurn: createTurns(ports.siblings),

    logIn: (handle, address) => count(countersOf(handle, address)),

    async loggedIn(handle, address) {
      const [ofHandleHere, ...others] = countersOf(handle, address);
      await withoutSync(async (session) => {
        await forget(session, ofHandleHere);
        for (const each of others) await takeBackOne(session, each);
      });
    },

    async notTried(handle, address) {
      await withoutSync(async (session) => {
        for (const each of countersOf(handle, address)) await takeBackOne(session, each);
      });
    },

    isRegistrationOpen: () => isRegistrationOpen(database),

    register: (address) => count([counter(limits.registrationsPerAddressMax, 'register', networkOf(address))]),

    app: (address) => count([counter(limits.appsPerAddressMax, 'app', networkOf(address))]),

    report: (userId) => count([counter(limits.reportsPerUserMax, 'report', userId)]),
  };
}

export async function deleteOldAttempts(database: Database, now: number): Promise<void> {
  await database.query({ text: 'delete from starling.log_in_attempts where window_start <= $1', values: [now - limits.logInWindowMs] });
}

async function findFull(session: Session, counters: readonly Counter[], now: number): Promise<Attempt | undefined> {
  const rows = await session.query<{ window_start: string }>({
    name: 'find-full-attempts',
    text: `select window_start from starling.log_in_attempts attempts join unnest($1::bytea[], $2::integer[]) as counters (key, max) using (key)
      where attempts.count >= counters.max and attempts.window_start > $3 and attempts.window_start < $4 order by window_start desc limit 1`,
    values: [counters.map(({ key }) => key), counters.map(({ max }) => max), now - limits.logInWindowMs, now + limits.logInWindowMs],
  });
  return rows[0] && refusal(Number(rows[0].window_start), now);
}

/** Ends the transaction, so that a refused attempt counts nowhere. */
class CounterFull extends Error {
  readonly windowStart: number;
  constructor(windowStart: number) {
    super('too many attempts');
    this.windowStart = windowStart;
  }
}

/** @throws {CounterFull} */
async function countOne(session: Session, { key, max }: Counter, now: number): Promise<void> {
  const [row] = await session.query<{ window_start: string; count: number }>({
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

async function forget(session: Session, { key }: Counter): Promise<void> {
  await session.query({ name: 'forget-attempts', text: 'delete from starling.log_in_attempts where key = $1', values: [key] });
}

async function takeBackOne(session: Session, { key }: Counter): Promise<void> {
  const text = 'update starling.log_in_attempts set count = greatest(count - 1, 0) where key = $1';
  await session.query({ name: 'take-back-attempt', text, values: [key] });
}

function refusal(windowStart: number, now: number): Attempt {
  return { allowed: false, retryAfterMs: Math.max(1, windowStart + limits.logInWindowMs - now) };
}
