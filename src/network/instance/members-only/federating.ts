import type { NetworkServices } from '../../model/context.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { StreamName } from '../../../events/ids.ts';

/** False without `--federation`, and while the site is members-only, which can change at any time. */
export const isSiteFederating = ({ fediverse, membersOnly }: NetworkServices): boolean => fediverse !== undefined && !membersOnly.isOn;

/** Holds the key with which the site signs its activities. */
export const serverIdentityStream = 'server-identity' as StreamName;

export async function hasEverFederated(log: Pick<EventLog, 'head'>): Promise<boolean> {
  return (await log.head(serverIdentityStream)) !== 'no-stream';
}
