import type { EventLog, ExpectedVersion } from '../../../events/event-log.ts';
import { appendSystemEvent, readLastEvent, type SystemStreamPorts } from '../../model/system-stream.ts';
import { membersOnlyStream } from './events.ts';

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

/** @throws as `EventLog.append` does. */
export async function writeMembersOnly(ports: SystemStreamPorts, isOn: boolean): Promise<MembersOnlySetting> {
  const type = isOn ? 'MembersOnlyEnabled' : 'MembersOnlyDisabled';
  for (;;) {
    const { head, ...current } = await readMembersOnly(ports.log);
    if (current.isOn === isOn) return current;
    const position = await appendSystemEvent(ports, membersOnlyStream, head, { type });
    if (position) return { isOn, commit: position.commit };
  }
}
