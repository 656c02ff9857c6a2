import { decodeStored } from '../../events/lmdb/format.ts';
import { salvageLog, type SalvagedLog } from '../../events/lmdb/salvage/salvage-log.ts';
import { eventTypes } from '../../network/events.ts';
import type { Commits } from './commits.ts';

export interface DamagedLog extends Commits, Pick<SalvagedLog, 'descriptor' | 'isEndCertain' | 'heads' | 'close'> {
  readonly remainsOf: SalvagedLog['remains'];
}

/** `at` throws for an intact commit that cannot be decoded, such as one of a later release. It must not be given up. */
export async function openDamagedLog(folder: string, signal: AbortSignal): Promise<DamagedLog> {
  const salvaged = await salvageLog(folder, { signal });
  return {
    ...salvaged,
    remainsOf: salvaged.remains,
    at(number) {
      const stored = salvaged.commit(number);
      return stored && decodeStored(number, stored, eventTypes);
    },
  };
}
