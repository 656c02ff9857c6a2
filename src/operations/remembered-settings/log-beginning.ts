import type { EventLog } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import { unlessDamaged } from '../../network/instance/damage/damage.ts';

/** The beginning of a log shows how its site is used, and reading it does not delay a start. */
const commitsMax = 1_000;

/** Whether one of the log's first events matches. Returns false if they are damaged. */
export function beginsWithAny(log: EventLog, matches: (event: DomainEvent) => boolean): Promise<boolean> {
  return unlessDamaged(search(log, matches), false);
}

async function search(log: EventLog, matches: (event: DomainEvent) => boolean): Promise<boolean> {
  const end = (await log.tail())?.position.commit;
  if (end === undefined) return false;
  const reading = new AbortController();
  try {
    let commits = 0;
    for await (const batch of log.subscribe('start', reading.signal)) {
      if (batch.some(({ events }) => events.some(matches))) return true;
      if ((commits += batch.length) >= commitsMax || batch.at(-1)!.commit >= end) break;
    }
    return false;
  } finally {
    reading.abort();
  }
}
