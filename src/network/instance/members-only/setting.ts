import type { EventLog, ExpectedVersion } from '../../../events/event-log.ts';
import type { ClusterView } from '../../../gateway/context.ts';
import { appendSystemEvent, readLastEvent } from '../../model/system-stream.ts';
import type { SystemStreamPorts } from '../../model/system-stream.ts';
import { membersOnlyEvents, membersOnlyStream } from './events.ts';

export interface MembersOnlySetting {
  readonly isOn: boolean;
  /** The number of the commit that stored this value, or 0 for the default. */
  readonly commit: number;
}

/**
 * Reads the setting from the log. Code that runs in a gateway uses `services.membersOnly` instead.
 * @throws {LogUnavailable}
 */
export async function readMembersOnly(log: EventLog): Promise<MembersOnlySetting & { readonly head: ExpectedVersion }> {
  const { head, event } = await readLastEvent(log, membersOnlyStream, 'MembersOnlyEnabled', 'MembersOnlyDisabled');
  return { isOn: event?.type === 'MembersOnlyEnabled', commit: event?.commit ?? 0, head };
}

/**
 * Changes nothing while the cluster has a node of an older version, because that node would keep serving everyone.
 * @throws as `EventLog.append` does.
 */
export async function writeMembersOnly(
  ports: SystemStreamPorts,
  cluster: Pick<ClusterView, 'understands'>,
  isOn: boolean,
): Promise<MembersOnlySetting | 'upgrade-required'> {
  const type = isOn ? 'MembersOnlyEnabled' : 'MembersOnlyDisabled';
  for (;;) {
    const { head, ...current } = await readMembersOnly(ports.log);
    if (!isOn && !current.isOn) return current;
    if (!cluster.understands?.(membersOnlyEvents[type].generation)) return 'upgrade-required';
    if (current.isOn === isOn) return current;
    const position = await appendSystemEvent(ports, membersOnlyStream, head, { type });
    if (position) return { isOn, commit: position.commit };
  }
}
