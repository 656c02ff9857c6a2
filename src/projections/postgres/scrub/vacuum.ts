import { limits } from '../../../config/limits.ts';
import { sqlStateOf } from '../failures.ts';
import { interruptAutovacuum, lockTimeoutMs, retryWhileLocked, type ScrubPorts } from './waiting.ts';

const queryCanceled = '57014';

/**
 * Rewrites a table with its indexes and TOAST data. A plain `VACUUM` would leave deleted values in the free space of pages. Returns false if
 * that takes too long, or if the role lacks the privilege, about which PostgreSQL only warns.
 * @throws {ScrubBlocked}
 */
export async function vacuumFull(ports: ScrubPorts, table: string): Promise<boolean> {
  const { database } = ports;
  const readFileNumber = async (): Promise<number> =>
    (await database.query<{ file: number }>({ text: 'select pg_relation_filenode($1::regclass) as file', values: [table] }))[0]!.file;
  const before = await readFileNumber();
  try {
    await retryWhileLocked(ports, table, async () => {
      // The owner of a database may vacuum its catalogs, but not lock them.
      if (!table.startsWith('pg_catalog.')) await database.transaction({}, (db) => interruptAutovacuum(db, [table]));
      await database.maintain(`vacuum full ${table}`, { lockMs: lockTimeoutMs, statementMs: limits.erasureTableLockMs });
    });
  } catch (cause) {
    if (sqlStateOf(cause) !== queryCanceled) throw cause;
  }
  return (await readFileNumber()) !== before;
}
