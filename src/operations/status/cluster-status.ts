import { watchMembers } from '../../actors/cluster/watch-members.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Config } from '../../config/config.ts';
import type { Logger } from '../../platform/logger.ts';
import { outboundWarnings } from '../../network/instance/outbound/gate.ts';
import { missingExtensionWarnings } from '../../network/extension/rule/requirement.ts';
import { unrecordedRowWarnings } from '../../network/unrecorded-rows.ts';
import { stateLossWarnings } from '../../network/state-loss.ts';
import { openDatabase } from '../../projections/postgres/pg-database.ts';
import { readProjectionStatuses } from '../../projections/runner/statuses.ts';
import { systemRandom } from '../../platform/random.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import { connectNats } from '../../transport/nats-transport.ts';
import { configuredLog, openLogToRead } from '../log-copy/log-address.ts';
import { projections as builtInProjections } from '../../network/tables.ts';
import { findExtensionTableWarnings, readExtensionTables } from './extension-tables.ts';
import { describeFailure } from '../../network/instance/health/describe.ts';
import {
  judge,
  loadDependencyFailures,
  loadRateLimitExemptions,
  loadWebhookStatus,
  readLogStatus,
  toNodeStatus,
  findClusterProblems,
  findMediaProblems,
  toReadModelStatus,
  findReplicaWarnings,
  type NodeStatus,
  type ReadModelStatus,
  type StatusReport,
} from './node-status.ts';
import { readMediaStatus } from '../../network/monitoring/dashboard/media-status.ts';
import { loadErasureStatus } from './erasure-status.ts';
import { findStorageWarnings } from './storage-warnings.ts';
import { measureStorage, mediaFolderOf, type StoreFolders } from '../../node/storage.ts';
import { findLocalCluster } from '../cluster/local-cluster.ts';
import { unsupportedNodeWarnings } from '../../actors/cluster/unsupported-nodes.ts';
import { findLagWarnings } from './lag-warnings.ts';
import { federationWarnings } from '../../network/federation/stores/peers/monitoring.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';
import { readBackupStatus } from '../../network/instance/damage/backups.ts';
import { observeErrors } from '../../events/observe-damage.ts';
import { createDamageReporter } from '../../network/instance/damage/reporter.ts';
import { readDamage } from '../../network/instance/damage/record.ts';
import { addUnrecorded, askForRecord } from '../../node/watch-damage.ts';
import { detectLostCommits } from '../../projections/runner/checkpoints.ts';

/** The status of a cluster, read by a process that is not a member. */
export interface ClusterReport extends Pick<
  StatusReport,
  'pictures' | 'erasure' | 'storage' | 'rateLimitExemptions' | 'dependencyFailures' | 'webhook' | 'operational' | 'damage' | 'backups'
> {
  /** True if `problems` is empty. */
  readonly healthy: boolean;
  readonly problems: readonly string[];
  readonly warnings: readonly string[];
  readonly log: StatusReport['log'];
  readonly nodes: readonly NodeStatus[];
  /** Null if no database URL is configured. */
  readonly projections: readonly ReadModelStatus[] | null;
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
    const [members, logStatus, statuses, pictures] = await Promise.all([
      watchMembers({ ...ports, transport, space }, signal),
      readLogStatus(log),
      database ? unlessDamaged(readProjectionStatuses(database, log, builtInProjections), []) : null,
      database ? readMediaStatus(database, config.media, ports.clock) : null,
    ]);
    const dependencyFailures = await loadDependencyFailures(database, pictures);
    const extensionTables = await readExtensionTables(database, log);
    const erasure = await unlessDamaged(loadErasureStatus({ ...ports, log, database }), null);
    const storage = await measureStorage(log, await findStoreFolders(config), ports.clock);
    signal.throwIfAborted();
    const nodes = members.map(toNodeStatus);
    const projections = statuses?.map(toReadModelStatus) ?? null;
    // An empty database has no table of checkpoints.
    const hasCheckpoint = statuses?.some(({ position }) => position !== null);
    const lost = database && hasCheckpoint && (await unlessDamaged(detectLostCommits(database, log, builtInProjections), undefined));
    const problems = [...(lost ? [lost.message] : []), ...findClusterProblems(nodes, projections ?? []), ...findMediaProblems(pictures)];
    const backups = database ? await unlessDamaged(readBackupStatus(database, log, ports.clock), null) : null;
    const warnings = [
      ...unsupportedNodeWarnings(members),
      ...(await unlessDamaged(outboundWarnings(log), [])),
      ...(await unlessDamaged(missingExtensionWarnings(log, members), [])),
      ...findReplicaWarnings(logStatus),
      ...(database && statuses ? await unlessDamaged(findLagWarnings(statuses, { ...ports, log, database }), []) : []),
      ...findStorageWarnings(storage),
      ...(erasure?.warnings ?? []),
      ...findExtensionTableWarnings(extensionTables),
      ...dependencyFailures.map(describeFailure),
      ...(database ? await unlessDamaged(federationWarnings(database, log), []) : []),
      ...(database ? await unlessDamaged(stateLossWarnings(database), []) : []),
      ...(database ? await unlessDamaged(unrecordedRowWarnings(database), []) : []),
      ...(backups?.continuous?.warnings ?? []),
    ];
    // This comes last, because the other checks may meet damage.
    const recorded = database ? await unlessDamaged(readDamage(database), []) : await askForRecord(transport, space, []).catch(() => []);
    const damage = addUnrecorded(recorded, reporter.pending(), ports.clock);
    return {
      ...judge(problems, damage),
      warnings,
      damage,
      backups,
      log: logStatus,
      nodes,
      projections: projections && [...projections, ...extensionTables.map(toReadModelStatus)],
      pictures,
      erasure,
      storage,
      rateLimitExemptions: await loadRateLimitExemptions(database),
      dependencyFailures,
      webhook: await loadWebhookStatus(database, log, ports.clock),
    };
  } finally {
    await stack.stop();
  }
}

/** Only `starling cluster` keeps the files of NATS and PostgreSQL in the data directory. */
async function findStoreFolders({ dataDirectory, media }: Config): Promise<StoreFolders> {
  const { directory } = (await findLocalCluster(dataDirectory)) ?? {};
  return { log: directory, database: directory, media: mediaFolderOf(media) };
}
