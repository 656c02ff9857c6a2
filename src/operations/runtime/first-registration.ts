import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { streamOwner } from '../../events/ids.ts';
import { isClaimEvent } from '../../network/identity/handles/from-log.ts';

/** The commit in which the first user registered. */
export async function findFirstRegistration(log: EventLog): Promise<RecordedCommit | undefined> {
  const tail = await log.tail();
  if (tail === undefined) return undefined;
  for await (const batch of log.subscribe('start', new AbortController().signal)) {
    const found = batch.find(({ stream, events }) => streamOwner(stream) !== undefined && !isClaimEvent(events[0].type));
    if (found !== undefined || batch.at(-1)!.commit >= tail.position.commit) return found;
  }
  return undefined;
}
