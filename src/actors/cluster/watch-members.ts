import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import { membersSubject } from '../../transport/subjects.ts';
import type { Transport } from '../../transport/transport.ts';
import { readClocks } from '../deadline.ts';
import { parseHeartbeat } from './heartbeat.ts';
import { MemberTable } from './member-table.ts';
import type { Member } from './members.ts';

/** Lists the nodes of a cluster, oldest first, without joining it. Listens for one full heartbeat timeout. */
export async function watchMembers(
  { transport, space, clock }: { readonly transport: Transport; readonly space: string; readonly clock: Clock },
  signal: AbortSignal,
): Promise<readonly Member[]> {
  const table = new MemberTable({ id: 'only listens', clockOffset: readClocks(clock) });
  const stop = await transport.subscribe(membersSubject(space), (message) => {
    const heartbeat = parseHeartbeat(message);
    if (heartbeat !== undefined) table.receive(heartbeat, heartbeat.clocks, clock.monotonicMs());
  });
  await clock.sleep(limits.memberSilentMs, signal);
  await stop();
  table.assignShards(false);
  return table.others(readClocks(clock)).toSorted((a, b) => a.startedAt - b.startedAt);
}
