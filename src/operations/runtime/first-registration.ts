import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { streamOwner } from '../../events/ids.ts';

/** The commit in which the first user registered. */
export async function findFirstRegistration(log: EventLog): Promise<RecordedCommit | undefined> {
  const tail = await log.tail();
  if (tail === undefined) return undefined;
  for await (const batch of log.subscribe('start', new AbortController().signal)) {
    const found = batch.find((commit) => streamOwner(commit.stream) !== undefined);
    if (found !== undefined || batch.at(-1)!.commit >= tail.position.commit) return found;
  }
  return undefined;
}
