import { watchMembers } from '../../actors/cluster/watch-members.ts';
import type { Config } from '../../config/config.ts';
import { observeErrors } from '../../events/observe-damage.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';
import { readDamage } from '../../network/instance/damage/record.ts';
import { createDamageReporter } from '../../network/instance/damage/reporter.ts';
import { projections } from '../../network/tables.ts';
import { inspectSite } from '../../node/findings/inspect-site.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import { mediaFolderOf, type StoreFolders } from '../../node/storage.ts';
import { addUnrecorded, askForRecord } from '../../node/watch-damage.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { detectLostCommits } from '../../projections/runner/checkpoints.ts';
import { readProjectionStatuses } from '../../projections/runner/statuses.ts';
import { connectNats } from '../../transport/nats-transport.ts';
import { findLocalCluster } from '../cluster/local-cluster.ts';
import { configuredLog, openLogToRead } from '../log-copy/log-address.ts';
import { toSiteReport, type SiteReport } from './site-report.ts';

/** The status of a cluster, read by a process that is not a member. */
export interface ClusterReport extends Omit<SiteReport, 'projections'> {
  /** Null if no database URL is configured. */
  readonly projections: SiteReport['projections'] | null;
}

/**
 * Read-only.
 * @throws {TransportUnreachable}
 * @throws {LogUnavailable}
 * @throws {DatabaseUnavailable}
 */
export async function readClusterStatus(
  config: Config & { readonly natsUrl: readonly string[] },
  ports: { readonly clock: Clock; readonly logger: Logger },
  signal: AbortSignal,
): Promise<ClusterReport> {
  const { natsUrl: servers, natsFiles: files, databaseUrl, space = 'starling' } = config;
  const stack = createShutdownStack(ports.logger);
  const all = { ...ports, random: systemRandom };
  try {
    const transport = await connectNats({ ...all, servers, files, name: 'starling status' });
    stack.push('transport', () => transport.close());
    const reporter = createDamageReporter(ports);
    const log = observeErrors((await openLogToRead(configuredLog(config), all)).log, reporter.observe);
    stack.push('event log', () => log.close());
    const database =
      databaseUrl === undefined
        ? undefined
        : await openDatabase(
            { url: databaseUrl },
            { ...ports, applicationName: 'starling status', readOnly: true, onError: reporter.observe },
          );
    if (database) stack.push('database', () => database.close());
    const inspection = await inspectSite({
      log,
      database,
      clock: ports.clock,
      members: await watchMembers({ ...ports, transport, space }, signal),
      media: database && config.media,
      folders: await findStoreFolders(config),
      readStatuses: (db) => readProjectionStatuses(db, log, projections),
      async findOwnProblems(statuses) {
        // An empty database has no table of checkpoints.
        const hasCheckpoint = statuses.some(({ position }) => position !== null);
        const lost = database && hasCheckpoint && (await detectLostCommits(database, log, projections));
        return lost ? [lost.message] : [];
      },
      async readDamage() {
        const recorded = database
          ? await unlessDamaged(readDamage(database), [])
          : await askForRecord(transport, space, []).catch(() => []);
        return addUnrecorded(recorded, reporter.pending(), ports.clock);
      },
    });
    signal.throwIfAborted();
    const report = await toSiteReport(inspection, { ...ports, database, log });
    return { ...report, projections: database ? report.projections : null };
  } finally {
    await stack.stop();
  }
}

/** Only `starling cluster` keeps the files of NATS and PostgreSQL in the data directory. */
async function findStoreFolders({ dataDirectory, media }: Config): Promise<StoreFolders> {
  const { directory } = (await findLocalCluster(dataDirectory)) ?? {};
  return { log: directory, database: directory, media: mediaFolderOf(media) };
}
