import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { PauseIfDue } from '../../../platform/throttle.ts';
import type { Database, Queryable } from '../database.ts';
import { sqlStateOf } from '../failures.ts';

/** Requests queue behind a waiting lock, so an attempt gives up quickly and pauses for longer. */
export const lockTimeoutMs = 100;
const retryMs = 250;
const lockNotAvailable = '55P03';

export interface ScrubPorts {
  /** Must have no statement timeout. */
  readonly database: Database;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly pauseIfDue: PauseIfDue;
}

/** The message tells the operator what prevents the work. */
export class ScrubBlocked extends Error {
  readonly code = 'ERASURE_BLOCKED';
  override readonly name = 'ScrubBlocked';
}

/** Uses only the columns of `pg_stat_activity` that every role can see. */
const describeSession = `format('the PostgreSQL session with pid %s (role "%s", application "%s")', pid, usename, application_name)`;

/**
 * Waits until no transaction can see the rows that have been deleted so far. Until then, `VACUUM FULL` would copy them.
 * @throws {ScrubBlocked}
 */
export async function waitForOlderTransactions({ database, clock, signal }: ScrubPorts): Promise<void> {
  const [now] = await database.query<{ xid: string }>({ text: 'select pg_current_xact_id()::xid::text as xid' });
  const isOlder = (column: string): string => `age(${column}) >= age($1::xid)`;
  // A writer in any database holds back new snapshots, whereas a reader matters only in this one. WAL senders have no database.
  const text = `select ${describeSession} as name, greatest(age(backend_xid), age(backend_xmin)) as age from pg_stat_activity
      where pid <> pg_backend_pid() and pid not in (select pid from pg_stat_progress_vacuum)
        and (${isOlder('backend_xid')} or (${isOlder('backend_xmin')} and coalesce(datname = current_database(), true)))
    union all select format('the replication slot "%s"', slot_name), age(xmin) from pg_replication_slots where ${isOlder('xmin')}
    union all select format('the prepared transaction "%s"', gid), age(transaction) from pg_prepared_xacts where ${isOlder('transaction')}
    order by age desc limit 1`;
  const deadline = clock.monotonicMs() + limits.erasureDatabaseWaitMs;
  for (;;) {
    signal.throwIfAborted();
    const [blocker] = await database.query<{ name: string }>({ text, values: [now!.xid] });
    if (blocker === undefined) return;
    if (clock.monotonicMs() >= deadline)
      throw new ScrubBlocked(`${blocker.name} can still see deleted rows: let it finish or end it, and run the erasure again`);
    await clock.sleep(retryMs, signal);
  }
}

/**
 * Repeats `attempt` after a lock timeout. `name` is the table or schema that it locks.
 * @throws {ScrubBlocked}
 */
export async function retryWhileLocked<T>({ database, clock, signal }: ScrubPorts, name: string, attempt: () => Promise<T>): Promise<T> {
  const deadline = clock.monotonicMs() + limits.erasureDatabaseWaitMs;
  for (;;) {
    signal.throwIfAborted();
    try {
      return await attempt();
    } catch (cause) {
      if (sqlStateOf(cause) !== lockNotAvailable) throw cause;
      if (clock.monotonicMs() >= deadline)
        throw new ScrubBlocked(
          `${await findLockHolder(database, name)} keeps ${name} locked: let it finish or end it, and run the erasure again`,
          { cause },
        );
    }
    await clock.sleep(retryMs, signal);
  }
}

/** Autovacuum yields only to a request that has waited for a second. This lock mode can wait that long, because it blocks no query. */
export async function interruptAutovacuum(db: Queryable, tables: readonly string[]): Promise<void> {
  await db.query({ text: `lock table ${tables.join(', ')} in share update exclusive mode` });
}

/**
 * Runs `work` in a transaction that has exclusive access to the tables.
 * @throws {ScrubBlocked}
 */
export function withExclusiveLock<T>(ports: ScrubPorts, tables: readonly string[], work: (db: Queryable) => Promise<T>): Promise<T> {
  return retryWhileLocked(ports, tables[0]!, () =>
    ports.database.transaction({}, async (db) => {
      await interruptAutovacuum(db, tables);
      await db.query({ text: `set local lock_timeout = ${lockTimeoutMs}; lock table ${tables.join(', ')} in access exclusive mode` });
      return work(db);
    }),
  );
}

async function findLockHolder(db: Queryable, name: string): Promise<string> {
  const [holder] = await db.query<{ name: string }>({
    text: `select ${describeSession} as name from pg_locks join pg_stat_activity using (pid) join pg_class on pg_class.oid = relation
      where granted and datname = current_database() and pid <> pg_backend_pid()
        and $1 in (relnamespace::regnamespace::text, relnamespace::regnamespace || '.' || relname)
      order by xact_start nulls first limit 1`,
    values: [name],
  });
  return holder?.name ?? 'another PostgreSQL session';
}
