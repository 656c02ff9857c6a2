import type { Member } from '../../actors/cluster/members.ts';
import { limits } from '../../config/limits.ts';
import type { EventLog, LogReplicas } from '../../events/event-log.ts';
import { formatPosition } from '../../events/position.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';
import type { ProjectionStatus } from '../../projections/runner/statuses.ts';
import { shardCount } from '../../transport/subjects.ts';
import type { ExtensionTablesStatus } from './extension-tables.ts';

// The status of the log, the nodes and the read models, and what can be wrong with them.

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
  /** Present if another node runs a newer release. */
  readonly isOutdated?: true;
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

function findReadModelProblem({ name, stoppedBy, waitsFor, heldBy, lagEvents }: ReadModelStatus): string | undefined {
  if (stoppedBy !== null) return `the read model "${name}" has stopped`;
  if (waitsFor !== null) return `the read model "${name}" is stalled: ${waitsFor}`;
  if (heldBy === null) return `no node is updating the read model "${name}": start one with the projections role`;
  return lagEvents > limits.readyLagCommitsMax ? `the read model "${name}" is far behind` : undefined;
}

const versionOf = ({ understands }: Member): number => understands.tables ?? 0;

/** An actor node has no database that could refuse it, so it can start again after the upgrade if it finds no other node. */
export function findExcludedNodeProblems(members: readonly Member[], oldestVersion: number): string[] {
  return members
    .filter((member) => member.roles.length > 0 && member.phase === 'serving' && versionOf(member) < oldestVersion)
    .map(
      ({ id, name = id }) => `the cluster has been upgraded, but ${name} runs an older version, so writes fail: stop it, and upgrade it`,
    );
}

export function toNodeStatus(member: Member, all: readonly Member[]): NodeStatus {
  const { id, name, pid, roles, phase, startedAt, lastSeenAt, shards, activeActors, commandsPerSecond } = member;
  return {
    id,
    ...(name !== undefined && { name }),
    ...(pid !== undefined && { pid }),
    roles,
    phase,
    ...(all.some((other) => versionOf(other) > versionOf(member)) && { isOutdated: true }),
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
