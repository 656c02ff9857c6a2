import { limits } from '../../../config/limits.ts';
import { stateTables } from '../../../network/state-tables.ts';
import type { Node } from '../../../node/node.ts';
import { freeBytes } from '../../../platform/disk/disk-space.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { emptyOrphanedFiles, findServerFolder } from '../../../projections/postgres/scrub/orphaned-files.ts';
import { dropUnfinishedRewrite, rewriteOnline } from '../../../projections/postgres/scrub/rewrite-online.ts';
import { replaceStatistics } from '../../../projections/postgres/scrub/statistics.ts';
import { vacuumFull } from '../../../projections/postgres/scrub/vacuum.ts';
import { ScrubBlocked, waitForOlderTransactions, type ScrubPorts } from '../../../projections/postgres/scrub/waiting.ts';
import { overwriteWal } from '../../../projections/postgres/scrub/wal.ts';
import type { OperationContext } from '../../runtime/context.ts';
import { withScrubPorts } from './scrub-ports.ts';
import { megabytes } from '../../../text/megabytes.ts';

/** `VACUUM FULL` is not attempted on a larger table, where it would block requests only to time out. */
const lockedRewriteBytesMax = 32 * 2 ** 20;

/** `pg_statistic` is small, so it times out only while the machine is overloaded. */
const catalogAttemptsMax = 5;

const externalCopies =
  "The PostgreSQL server's WAL, WAL archives, replicas, backups and log files can contain erased content until they expire.";
const deadStatistics =
  'Dead rows of pg_statistic can contain samples of erased content. To remove them, run "VACUUM FULL pg_statistic" as the owner of the database.';

/**
 * Removes deleted rows from PostgreSQL's files. The read models need no rewrite, because they have just been rebuilt. The caller must hold
 * the replay lock, in a transaction that has neither written nor kept a snapshot. `remains` explains what could not be cleaned.
 * @throws {OperationFailed} if another session is in the way.
 */
export function scrubDatabase(node: Node, operation: OperationContext): Promise<{ remains: string[] }> {
  return withScrubPorts(node, operation, async (ports) => {
    const tables = stateTables.filter(({ onErasure }) => onErasure === 'rewrite' || 'rewriteAfter' in onErasure);
    const report = (done: number): void => operation.report({ phase: 'cleaning PostgreSQL', done, total: tables.length, unit: 'tables' });
    const { isEmbedded, isDedicated } = await inspectServer(ports.database);
    const folder = isEmbedded ? await findServerFolder(ports.database) : undefined;
    const remains: string[] = [];

    report(0);
    await dropUnfinishedRewrite(ports);
    await waitForOlderTransactions(ports);
    for (const [at, { name }] of tables.entries()) {
      remains.push(...(await scrubTable(ports, name, folder)));
      report(at + 1);
      await ports.pauseIfDue();
    }
    if (!((isEmbedded || isDedicated) && (await scrubStatisticsCatalog(ports)))) remains.push(deadStatistics);
    if (!isEmbedded) return { remains: [...remains, externalCopies] };

    const orphans = await emptyOrphanedFiles(ports, folder);
    if (orphans.length > 0)
      remains.push(`A crash left files in PostgreSQL's folder (${orphans.join(', ')}). Run the erasure on a node that can access it.`);
    await overwriteWal(ports);
    return { remains };
  });
}

/** `isDedicated` means that the role owns the database, and no other application has tables in it. */
async function inspectServer(db: Queryable): Promise<{ isEmbedded: boolean; isDedicated: boolean }> {
  const [server] = await db.query<{ isEmbedded: boolean; isDedicated: boolean }>({
    text: `select current_setting('starling.embedded', true) is not null and current_setting('is_superuser')::boolean
          and datname = 'postgres' as "isEmbedded",
        pg_has_role(datdba, 'usage')
          and not exists (select from pg_stat_user_tables where schemaname <> all($1) and schemaname not in (select projection from starling.checkpoints))
          -- A logical replication slot retains dead catalog rows.
          and not exists (select from pg_replication_slots where catalog_xmin is not null) as "isDedicated"
      from pg_database where datname = current_database()`,
    values: [stateTables.map(({ name }) => name.split('.')[0])],
  });
  return server!;
}

/** Returns what remains. */
async function scrubTable(ports: ScrubPorts, table: string, folder: string | undefined): Promise<string[]> {
  const [found] = await ports.database.query<{ bytes: number; isOwner: boolean }>({
    text: `select pg_total_relation_size(oid)::float8 as bytes, pg_has_role(relowner, 'usage') as "isOwner" from pg_class where oid = $1::regclass`,
    values: [table],
  });
  const { bytes, isOwner } = found!;
  if (!isOwner) return [`Deleted rows remain in the files of ${table}, which belongs to another role. Run the erasure as its owner.`];
  // The copy and its WAL must not fill the disk, which usually also holds the event log.
  if (folder !== undefined && (await freeBytes(folder)) < 2 * bytes)
    throw new ScrubBlocked(`rewriting ${table} needs ${megabytes(2 * bytes)} in ${folder}: free some space, and run the erasure again`);

  const remains: string[] = [];
  const isRewritten = (bytes <= lockedRewriteBytesMax && (await vacuumFull(ports, table))) || (await rewriteOnline(ports, table));
  if (!isRewritten)
    remains.push(
      `Deleted rows remain in the files of ${table}: it is too large to lock, and a copy would lose additions such as grants, views or ` +
        `publications. Use pg_repack, or run "VACUUM FULL ${table}" at a quiet time.`,
    );
  if (!(await replaceStatistics(ports, table)))
    remains.push(
      `The statistics of ${table} can contain samples of deleted rows for as long as it is empty and a view or trigger depends on it.`,
    );
  return remains;
}

async function scrubStatisticsCatalog(ports: ScrubPorts): Promise<boolean> {
  await waitForOlderTransactions(ports);
  for (let attempts = 0; attempts < catalogAttemptsMax; attempts++) {
    if (await vacuumFull(ports, 'pg_catalog.pg_statistic')) return true;
    await ports.clock.sleep(limits.erasureTableLockMs, ports.signal);
  }
  return false;
}
