import { parseHeartbeat } from '../../actors/cluster/heartbeat.ts';
import type { MembersView } from '../../actors/cluster/members.ts';
import { MemberTable } from '../../actors/cluster/member-table.ts';
import { readClocks } from '../../actors/deadline.ts';
import type { Clock } from '../../platform/clock.ts';
import { membersSubject } from '../../transport/subjects.ts';
import type { Transport } from '../../transport/transport.ts';

interface Ports {
  readonly nodeId: string;
  readonly transport: Transport;
  readonly space: string;
  readonly clock: Clock;
}

/**
 * Builds a worker's membership view from the main process's heartbeats, and resolves after the first one. The view never changes, because a
 * node with workers is the only node, and outlives them.
 */
export function mirrorMembership({ nodeId, transport, space, clock }: Ports): Promise<MembersView> {
  const table = new MemberTable({ id: 'only listens', clockOffset: readClocks(clock) });
  const never = new AbortController().signal;
  const view: MembersView = {
    members: () => table.others(readClocks(clock)),
    ownerOf: (shard) => table.ownerOf(shard),
    supportedVersions: () => table.get(nodeId)!.understands,
    isPartitioned: () => false,
    isReachable: () => true,
    disconnectCount: () => 0,
    onChange: () => () => undefined,
    nextChange: () => never,
  };
  return new Promise((resolve, reject) => {
    const subscribing = transport.subscribe(membersSubject(space), (message) => {
      const [heartbeat, now] = [parseHeartbeat(message)!, clock.monotonicMs()];
      table.receive(heartbeat, { monotonicMs: heartbeat.clocks.monotonicMs - now, wallMs: heartbeat.clocks.wallMs - now }, now);
      table.assignShards(false);
      resolve(view);
    });
    subscribing.catch(reject);
  });
}
