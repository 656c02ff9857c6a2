import type { Member } from '../../actors/cluster/members.ts';
import type { EventLog, LogReplicas } from '../../events/event-log.ts';
import { formatPosition } from '../../events/position.ts';
import { limits } from '../../config/limits.ts';
import { describeFailure } from '../../network/instance/health/describe.ts';
import { readDependencyFailures, type DependencyFailure } from '../../network/instance/health/table.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import { outboundWarnings } from '../../network/instance/outbound/gate.ts';
import { missingExtensionWarnings } from '../../network/extension/rule/requirement.ts';
import { unrecordedRowWarnings } from '../../network/unrecorded-rows.ts';
import { stateLossWarnings } from '../../network/state-loss.ts';
import type { Node } from '../../node/node.ts';
import { readStatuses, withoutOptional } from '../../node/read-side.ts';
import type { ProjectionStatus } from '../../projections/runner/statuses.ts';
import { shardCount } from '../../transport/subjects.ts';
import { findExtensionTableWarnings, readExtensionTables, type ExtensionTablesStatus } from './extension-tables.ts';
import type { Operation } from '../runtime/operation.ts';
import type { OperationContext } from '../runtime/context.ts';
import { readMediaStatus, type MediaStatus } from '../../network/monitoring/dashboard/media-status.ts';
import { readExemptions, type Exemptions } from '../../network/instance/rate-limits/exemptions.ts';
import { readWebhookStatus, type WebhookStatus } from '../../network/integration/webhooks/status.ts';
import type { Clock } from '../../platform/clock.ts';
import { loadErasureStatus, type ErasureStatus } from './erasure-status.ts';
import { findStorageWarnings } from './storage-warnings.ts';
import { measureStorage, storeFoldersOf, type Storage } from '../../node/storage.ts';
import { unsupportedNodeWarnings } from '../../actors/cluster/unsupported-nodes.ts';
import { findLagWarnings } from './lag-warnings.ts';
import { federationWarnings } from '../../network/federation/stores/peers/monitoring.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';
import { readBackupStatus, type BackupStatus } from '../../network/instance/damage/backups.ts';
import { describeDamage } from '../../network/instance/damage/describe.ts';
import type { KnownDamage } from '../../platform/damage.ts';

/** The sampling interval for the command rate. */
const statusSampleMs = 250;

export interface StatusReport {
  /** True if `problems` is empty. */
  readonly healthy: boolean;
  /** True if there is no problem other than damage, which a restart would not repair. */
  readonly operational: boolean;
  readonly problems: readonly string[];
  /** Each damaged part is also one of the `problems`. */
  readonly damage: readonly KnownDamage[];
  /** Null without a database. */
  readonly backups: BackupStatus | null;
  /** Lost redundancy and failing external systems. A restart would fix neither. */
  readonly warnings: readonly string[];
  readonly node: {
    readonly id: string;
    readonly pid: number;
    readonly roles: readonly string[];
    readonly startedAt: string;
    readonly uptimeSeconds: number;
  };
  readonly gateway: { readonly url: string; readonly subscribers: number } | null;
  readonly transport: { readonly name: string; readonly connected: boolean };
  readonly log: LogStatus;
  readonly actors: { readonly active: number; readonly waiting: number; readonly commandsPerSecond: number };
  /** All nodes that respond, this one first. */
  readonly nodes: readonly NodeStatus[];
  readonly projections: readonly ReadModelStatus[];
  /** Null without a database. */
  readonly pictures: MediaStatus | null;
  /** Null without a database. */
  readonly rateLimitExemptions: Exemptions | null;
  /** External systems whose most recent use failed, on any gateway. */
  readonly dependencyFailures: readonly DependencyFailure[];
  /** Null without a database, or if a webhook has never been configured. */
  readonly webhook: WebhookStatus | null;
  /** Null on EventStoreDB. */
  readonly erasure: ErasureStatus | null;
  /** The disks and the NATS stream that this process can measure. */
  readonly storage: readonly Storage[];
}

export interface LogStatus {
  readonly id: string;
  readonly commits: number;
  readonly position: string | null;
  /** Null if the log has no replicas or their state is unknown. */
  readonly copies: LogReplicas | null;
}

export interface NodeStatus {
  readonly id: string;
  /** From `--name`. Some unsupported nodes omit it and `pid`. */
  readonly name?: string;
  readonly pid?: number;
  readonly roles: readonly string[];
  readonly phase: string;
  readonly startedAt: string;
  readonly lastSeenAt: string;
  readonly shards: number;
  readonly activeActors: number;
  readonly commandsPerSecond: number;
}

export interface ReadModelStatus {
  readonly name: string;
  readonly position: string | null;
  readonly lagEvents: number;
  readonly eventsPerSecond: number;
  readonly rebuilding: boolean;
  readonly stoppedBy: string | null;
  /** The reason why the projection is blocked on this node, if it is. */
  readonly waitsFor: string | null;
  /** The id of the node that holds the projection's lease, if any. */
  readonly heldBy: string | null;
  /** Present for the tables of an extension. During an upgrade, each version has its own status. */
  readonly extension?: ExtensionTablesStatus['extension'];
}

export const statusOperation: Operation<StatusReport> = { name: 'status', run: (node, _, context) => readNodeStatus(node, context) };

async function readNodeStatus(node: Node, context: OperationContext): Promise<StatusReport> {
  const { clock, metrics } = node;
  const [before, startMs] = [await sum(metrics.commands), clock.monotonicMs()];
  await clock.sleep(statusSampleMs, context.signal);
  const commandsPerSecond = ((await sum(metrics.commands)) - before) / ((clock.monotonicMs() - startMs) / 1000);
  const log = await readLogStatus(node.log);
  const statuses = node.readSide ? await unlessDamaged(readStatuses(withoutOptional(node.readSide), node.log), []) : [];
  const projections = statuses.map(toReadModelStatus);
  const extensionTables = await unlessDamaged(readExtensionTables(node.readSide?.database, node.log), []);
  const nodes = node.membership.members().map(toNodeStatus);
  // Only gateways use the store.
  const media = node.roles.includes('gateway') ? node.media : undefined;
  const mediaStatus = node.readSide ? await readMediaStatus(node.readSide.database, media, clock) : null;
  const dependencyFailures = await loadDependencyFailures(node.readSide?.database, mediaStatus);
  const erasure = await unlessDamaged(loadErasureStatus({ ...node, database: node.readSide?.database }), null);
  const storage = await measureStorage(node.log, storeFoldersOf(node), clock);
  const { problems: known = [] } = (await node.ready()).details;
  const problems = [
    ...known,
    ...findClusterProblems(
      nodes,
      projections.filter(({ name }) => !known.some((problem) => problem.includes(`"${name}"`))),
    ),
    ...findMediaProblems(mediaStatus),
  ];
  const backups = node.readSide ? await unlessDamaged(readBackupStatus(node.readSide.database, node.log, clock), null) : null;
  const warnings = [
    ...unsupportedNodeWarnings(node.membership.members()),
    ...(await unlessDamaged(outboundWarnings(node.log), [])),
    ...(await unlessDamaged(missingExtensionWarnings(node.log, node.membership.members()), [])),
    ...findReplicaWarnings(log),
    ...(node.readSide ? await unlessDamaged(findLagWarnings(statuses, { ...node, ...node.readSide }), []) : []),
    ...findStorageWarnings(storage),
    ...(erasure?.warnings ?? []),
    ...findExtensionTableWarnings(extensionTables),
    ...dependencyFailures.map(describeFailure),
    ...(node.readSide ? await unlessDamaged(federationWarnings(node.readSide.database, node.log), []) : []),
    ...(node.readSide ? await unlessDamaged(stateLossWarnings(node.readSide.database), []) : []),
    ...(node.readSide ? await unlessDamaged(unrecordedRowWarnings(node.readSide.database), []) : []),
    ...(backups?.continuous?.warnings ?? []),
  ];
  // This comes last, because the other checks may meet damage.
  const damage = await node.damage.read();
  return {
    ...judge(problems, damage),
    warnings,
    damage,
    backups,
    node: {
      id: node.id,
      pid: process.pid,
      roles: node.roles,
      startedAt: new Date(node.startedAt).toISOString(),
      uptimeSeconds: (clock.now() - node.startedAt) / 1000,
    },
    gateway: node.url === undefined ? null : { url: node.url, subscribers: await sum(await metrics.aggregated('starling_subscribers')) },
    transport: { name: node.transport.name, connected: node.transport.connected() },
    log,
    actors: { active: node.actors?.activeActors ?? 0, waiting: await sum(metrics.mailboxDepth), commandsPerSecond },
    nodes,
    projections: [...projections, ...extensionTables.map(toReadModelStatus)],
    pictures: mediaStatus,
    erasure,
    storage,
    rateLimitExemptions: await loadRateLimitExemptions(node.readSide?.database),
    dependencyFailures,
    webhook: await loadWebhookStatus(node.readSide?.database, node.log, clock),
  };
}

export function judge(
  others: readonly string[],
  damage: readonly KnownDamage[],
): Pick<StatusReport, 'healthy' | 'operational' | 'problems'> {
  const problems = [...describeDamage(damage), ...others];
  return { healthy: problems.length === 0, operational: others.length === 0, problems };
}

export async function readLogStatus(log: EventLog): Promise<LogStatus> {
  const [tail, copies] = await Promise.all([unlessDamaged(log.tail(), undefined), log.replicas?.().catch(() => undefined)]);
  const { position } = tail ?? {};
  return { id: log.id, commits: position?.commit ?? 0, position: position ? formatPosition(position) : null, copies: copies ?? null };
}

export function findReplicaWarnings({ copies }: LogStatus): string[] {
  if (copies === null || copies.silent.length === 0) return [];
  const { all, silent } = copies;
  return [
    `${silent.length} of ${all} replicas of the event log are not responding: start or restart ${silent.join(' and ')} before another NATS server fails`,
  ];
}

/** Problems that can be detected from any process: unowned shards and unhealthy read models. */
export function findClusterProblems(nodes: readonly NodeStatus[], projections: readonly ReadModelStatus[]): string[] {
  const unserved = shardCount - nodes.reduce((total, { shards }) => total + shards, 0);
  const shardProblem = `${unserved} of ${shardCount} shards have no owner, so their users cannot write: start a node with the actors role`;
  return [...(unserved > 0 ? [shardProblem] : []), ...projections.flatMap((projection) => findReadModelProblem(projection) ?? [])];
}

export function findMediaProblems(mediaStatus: MediaStatus | null): string[] {
  return mediaStatus?.away ? [`the media store is unavailable (${mediaStatus.away}): text still works, but image requests return 503`] : [];
}

export async function loadDependencyFailures(
  database: Queryable | undefined,
  mediaStatus: MediaStatus | null,
): Promise<DependencyFailure[]> {
  // Errors are ignored: an unavailable database is reported separately, and an older release's database lacks the table.
  const failures = database ? await readDependencyFailures(database).catch(() => []) : [];
  // A fresh probe of the store supersedes recorded download failures. If the store is unavailable, it supersedes all storage failures.
  const isSuperseded = ({ dependency, part }: DependencyFailure) =>
    dependency === 'storage' && mediaStatus?.store && (part === 'downloads' || mediaStatus.away !== null);
  return failures.filter((failure) => !isSuperseded(failure));
}

export async function loadWebhookStatus(database: Queryable | undefined, log: EventLog, clock: Clock): Promise<WebhookStatus | null> {
  // The database of an older release lacks the table.
  return database ? readWebhookStatus({ database, log, clock }).catch(() => null) : null;
}

export async function loadRateLimitExemptions(database: Queryable | undefined): Promise<Exemptions | null> {
  // The database of an older release lacks the tables.
  return database ? readExemptions(database).catch(() => null) : null;
}

function findReadModelProblem({ name, stoppedBy, waitsFor, heldBy, lagEvents }: ReadModelStatus): string | undefined {
  if (stoppedBy !== null) return `the read model "${name}" has stopped`;
  if (waitsFor !== null) return `the read model "${name}" is stalled: ${waitsFor}`;
  if (heldBy === null) return `no node is updating the read model "${name}": start one with the projections role`;
  return lagEvents > limits.readyLagCommitsMax ? `the read model "${name}" is far behind` : undefined;
}

export function toNodeStatus(member: Member): NodeStatus {
  const { id, name, pid, roles, phase, startedAt, lastSeenAt, shards, activeActors, commandsPerSecond } = member;
  return {
    id,
    ...(name !== undefined && { name }),
    ...(pid !== undefined && { pid }),
    roles,
    phase,
    startedAt: new Date(startedAt).toISOString(),
    lastSeenAt: new Date(lastSeenAt).toISOString(),
    shards: shards.length,
    activeActors,
    commandsPerSecond,
  };
}

export function toReadModelStatus(status: ProjectionStatus): ReadModelStatus {
  return { ...status, position: status.position && formatPosition(status.position) };
}

async function sum(metric: { get(): Promise<{ values: readonly { value: number }[] }> }): Promise<number> {
  return (await metric.get()).values.reduce((total, { value }) => total + value, 0);
}
