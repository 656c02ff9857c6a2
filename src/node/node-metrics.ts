import type { Membership } from '../actors/cluster/members.ts';
import type { Config } from '../config/config.ts';
import { folderBytes } from '../platform/disk/disk-space.ts';
import type { EventLog } from '../events/event-log.ts';
import type { Readiness } from '../gateway/http/server.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { Role } from '../config/settings.ts';
import { startMetricsServer } from './metrics-server.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { Application } from './application.ts';
import { measureStorage, storeFoldersOf, type StoreFolders } from './storage.ts';
import type { Clock } from '../platform/clock.ts';
import type { DataDirectory } from '../platform/disk/data-directory.ts';

interface MeasuredNode extends Pick<Application, 'decider' | 'projections'> {
  readonly metrics: Metrics;
  readonly roles: readonly Role[];
  readonly log: EventLog;
  /** Undefined if the log is on external servers. */
  readonly logDirectory: string | undefined;
  readonly directory: DataDirectory;
  readonly clock: Clock;
  readonly membership: Membership;
  readonly ready: () => Promise<Readiness>;
}

/** Sets up a node's metrics, and serves them on a separate port if one is configured. */
export async function startMetrics({ host, media, metricsPort: port }: Config, node: MeasuredNode, stack: ShutdownStack): Promise<void> {
  await declareSeries(node);
  node.metrics.beforeScrape(() => sampleGauges(node));
  node.metrics.beforeScrape(() => sampleStorage(node, storeFoldersOf({ ...node, media })));
  if (port !== undefined) await startMetricsServer({ host, port }, node, stack);
}

/** Initializes each series to 0, because a Prometheus rate would otherwise miss the first increment. */
async function declareSeries({ metrics, roles, decider, projections }: MeasuredNode): Promise<void> {
  const { commands, graphqlErrors, logInAttempts, projectedEvents } = metrics;
  if (roles.includes('actors')) {
    for (const type of decider.definitions.keys())
      for (const outcome of ['accepted', 'rejected']) commands.inc({ command: type, outcome }, 0);
  }
  if (roles.includes('projections')) for (const { name: projection } of projections) projectedEvents.inc({ projection }, 0);
  if (!roles.includes('gateway')) return;
  // Imported lazily because it loads GraphQL.
  const { errorCodes } = await import('../gateway/errors.ts');
  for (const code of errorCodes) graphqlErrors.inc({ code }, 0);
  for (const outcome of ['succeeded', 'wrong-credentials', 'rate-limited']) logInAttempts.inc({ outcome }, 0);
}

/** Updates the gauges that are sampled on each scrape. */
async function sampleGauges({ metrics, membership, ready, log, logDirectory }: MeasuredNode): Promise<void> {
  const own = membership.members().find(({ id }) => id === membership.nodeId);
  metrics.shards.set(own?.shards.length ?? 0);
  metrics.ready.set((await ready()).ready ? 1 : 0);
  // An unavailable log must not fail the scrape.
  const [tail, replicas] = await Promise.all([log.tail().catch(() => undefined), log.replicas?.().catch(() => undefined)]);
  if (tail !== undefined) metrics.logCommits.set(tail.position.commit);
  if (replicas !== undefined) metrics.logReplicas.set(replicas.all);
  metrics.logReplicasResponding.set(replicas === undefined ? 0 : replicas.all - replicas.silent.length);
  if (logDirectory !== undefined) metrics.logBytes.set(await folderBytes(logDirectory));
}

async function sampleStorage({ metrics, log, clock }: MeasuredNode, folders: StoreFolders): Promise<void> {
  const storage = await measureStorage(log, folders, clock);
  metrics.storageFreeBytes.reset();
  metrics.storageLow.reset();
  for (const { kind, stores, usedBytes, freeBytes, isLow } of storage) {
    if (kind === 'stream') metrics.logBytes.set(usedBytes);
    if (freeBytes === null) continue;
    for (const store of stores) {
      metrics.storageFreeBytes.set({ store }, freeBytes);
      metrics.storageLow.set({ store }, isLow ? 1 : 0);
    }
  }
}
