import type { Clock } from '../../platform/clock.ts';
import { DatabaseUnavailable, type Database, type Queryable } from '../../projections/postgres/database.ts';
import { isReplayLockedSql } from '../../projections/runner/checkpoints.ts';
import type { OperationContext } from '../runtime/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';

// In a cluster, backups, erasures and restores run on different machines, so they exclude each other through PostgreSQL. A backup takes
// `backupLock` and then looks for `replayLock`, which an erasure holds. An erasure looks for `backupLock` after it has taken `replayLock`. At
// least one of them therefore sees the other, and the erasure needs no further connection.

const backupLock = 7_254_113_030;
const pollMs = 250;

interface Ports {
  readonly database: Database;
  readonly clock: Clock;
}

/** `assertLockHeld` throws if the lock was lost with its connection. */
type LockedWork<T> = (assertLockHeld: () => Promise<void>) => Promise<T>;

/** Waits until no erasure or replay is running, and makes erasures wait for `work`. Several backups can run at once. */
export async function withBackupLock<T>({ database, clock }: Ports, operation: OperationContext, work: LockedWork<T>): Promise<T> {
  for (;;) {
    const finished = await database.transaction({ noTimeout: true }, async (db) => {
      const isFree = (await holds(db, `pg_try_advisory_xact_lock_shared(${backupLock})`)) && !(await holds(db, isReplayLockedSql));
      return isFree ? { result: await whileLocked(db, work) } : undefined;
    });
    if (finished) return finished.result;
    await waitFor('erasure or replay', clock, operation);
  }
}

/** The caller must hold `replayLock`, which keeps further backups from starting. */
export async function waitForBackups({ database, clock }: Ports, operation: OperationContext): Promise<void> {
  while (!(await holds(database, `pg_try_advisory_xact_lock(${backupLock})`))) await waitFor('backup', clock, operation);
}

/** @throws {OperationFailed} if another restore or a backup is using the database. */
export function withRestoreLock<T>(database: Database, work: LockedWork<T>): Promise<T> {
  return database.transaction({ noTimeout: true }, async (db) => {
    if (await holds(db, `pg_try_advisory_xact_lock(${backupLock})`)) return whileLocked(db, work);
    throw new OperationFailed('RESTORE_REFUSED', 'another restore or a backup is using DATABASE_URL: wait for it to finish');
  });
}

async function holds(db: Queryable, condition: string): Promise<boolean> {
  return (await db.query({ text: `select where ${condition}` })).length > 0;
}

/** No statement of the transaction has parameters, because it would keep its snapshot and prevent vacuuming. */
async function whileLocked<T>(db: Queryable, work: LockedWork<T>): Promise<T> {
  await db.query({ text: 'set local idle_in_transaction_session_timeout = 0' });
  return work(async () => {
    await db.query({ text: 'select' }).catch((cause: unknown) => {
      throw new DatabaseUnavailable('the connection to PostgreSQL was lost: run the command again', { cause });
    });
  });
}

async function waitFor(other: string, clock: Clock, { signal, report }: OperationContext): Promise<void> {
  report({ phase: `waiting for the running ${other}`, done: 0, total: 0, unit: 'jobs' });
  await clock.sleep(pollMs, signal);
  signal.throwIfAborted();
}
