import type { Membership } from '../actors/cluster/members.ts';
import { startMembership } from '../actors/cluster/membership.ts';
import type { MembershipPorts } from '../actors/cluster/membership.ts';
import { checkVersion } from '../actors/cluster/check-version.ts';
import { newestFormat } from '../actors/messages.ts';
import { newestGeneration } from '../events/codec.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { Application } from './application.ts';

/** Makes this node known to the others. @throws {NodeOutdated} when they may have written what it cannot read. */
export async function joinCluster(
  { eventTypes, decider, projections }: Application,
  ports: Omit<MembershipPorts, 'understands'>,
  stack: ShutdownStack,
): Promise<Membership> {
  const { transport, node } = ports;
  const understands = { events: newestGeneration(eventTypes), messages: newestFormat(decider.formats), tables: projections[0].version };
  const membership = await startMembership({ ...ports, understands });
  stack.push('membership', () => membership.stop());
  // In one process there are no others. A node without roles runs a job, and writes no events of its own.
  if (transport.name !== 'local' && node.roles.length > 0) {
    await membership.settled();
    checkVersion(membership, understands);
  }
  // A node with actors takes its share of the users once they run.
  if (!node.roles.includes('actors')) membership.serve();
  return membership;
}
