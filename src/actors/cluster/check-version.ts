import type { Generations } from './heartbeat.ts';
import type { Membership } from './members.ts';

/** This node is too old to join the cluster, which may have written events that it cannot read. */
export class NodeOutdated extends Error {
  readonly code = 'NODE_OUTDATED';
  override readonly name = 'NodeOutdated';
}

/**
 * Prevents an outdated node from joining. Events of a new generation are written as soon as every node supports them. So if all other nodes
 * do, the log may already contain such events, and this node would stop at the first.
 * Command-line jobs are ignored because they write no such events, and joining nodes because they may yet be rejected themselves.
 * @throws {NodeOutdated}
 */
export function checkVersion(membership: Pick<Membership, 'nodeId' | 'members'>, understands: Generations): void {
  const others = membership.members().filter(({ id, roles, phase }) => id !== membership.nodeId && roles.length > 0 && phase !== 'joining');
  const clusterGeneration = Math.min(...others.map((other) => other.understands.events));
  if (others.length === 0 || clusterGeneration <= understands.events) return;
  throw new NodeOutdated(
    `every node in this cluster supports event generation ${clusterGeneration}, but this version of Starling supports only up to ${understands.events}: ` +
      'the log may contain events that it cannot read. Start this node with the same version as the others',
  );
}
