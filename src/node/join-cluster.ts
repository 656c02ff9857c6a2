import type { Membership } from '../actors/cluster/members.ts';
import { startMembership, type MembershipPorts } from '../actors/cluster/membership.ts';
import { checkVersion } from '../actors/cluster/check-version.ts';
import { assertNoUnsupportedNode, reportUnsupportedNodes } from '../actors/cluster/unsupported-nodes.ts';
import { newestFormat } from '../actors/messages.ts';
import { newestGeneration } from '../events/codec.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { Application } from './application.ts';

/**
 * Announces this node to the cluster.
 * @throws {ClusterOutdated} if another node is too old to run beside this one.
 * @throws {NodeOutdated} if the other nodes may have written events that it cannot read.
 */
export async function joinCluster(
  { eventTypes, decider, projections }: Application,
  ports: Omit<MembershipPorts, 'understands'>,
  stack: ShutdownStack,
): Promise<Membership> {
  const { transport, node, clock, logger } = ports;
  const understands = { events: newestGeneration(eventTypes), messages: newestFormat(decider.formats), tables: projections[0].version };
  const membership = await startMembership({ ...ports, understands });
  stack.push('membership', () => membership.stop());
  // A standalone node has no peers to check.
  if (transport.name !== 'local') {
    await membership.settled();
    await assertNoUnsupportedNode(membership, clock);
    // A node without roles only runs a job, which is unaffected by newer nodes unless it reads their events.
    if (node.roles.length > 0) checkVersion(membership, understands);
    const stopReporting = reportUnsupportedNodes(membership, logger);
    stack.push('reports of unsupported nodes', async () => stopReporting());
  }
  // An actor node starts serving later, once its actor host is running.
  if (!node.roles.includes('actors')) membership.serve();
  return membership;
}
