import { initializeLog } from '../../network/initialize-log.ts';
import { openUndecidedReading } from '../../network/instance/members-only/setting.ts';
import type { SystemStreamPorts } from '../../network/model/settings/system-stream.ts';
import { openSystemStreams } from '../../network/system-streams.ts';
import type { Clock } from '../../platform/clock.ts';

/** Federation publishes posts, so on a new site it counts as the choice that anyone can read. */
export async function openForFederation(ports: Pick<SystemStreamPorts, 'log' | 'database'> & { readonly clock: Clock }): Promise<void> {
  await initializeLog(ports.log, ports.clock);
  // Only the log of this release or a later one can be undecided.
  await openUndecidedReading(openSystemStreams(ports, { understands: () => true }));
}
