import type { EventLog, RecordedCommit } from '../../../events/event-log.ts';
import type { StreamName } from '../../../events/ids.ts';

/** Reads the commits of one stream after a commit of any stream. If it is in this stream, pass its `version` to save a search. */
export async function* readStreamAfter(
  log: EventLog,
  stream: StreamName,
  after: number,
  version?: number,
): AsyncGenerator<readonly RecordedCommit[]> {
  const head = await log.head(stream);
  if (head === 'no-stream' || head.position.commit <= after) return;
  const from = version ?? (await findVersionBefore(log, stream, head.version, after));
  for await (const batch of log.read(stream, from)) yield batch.filter(({ commit }) => commit > after);
}

/** Steps back from the head by growing distances, so that the cost depends on the unread part of the stream rather than on its length. */
async function findVersionBefore(log: EventLog, stream: StreamName, headVersion: number, commit: number): Promise<number> {
  if (commit === 0) return 0;
  for (let distance = 4; distance < headVersion; distance *= 4) {
    for await (const [first] of log.read(stream, headVersion - distance)) {
      if (first && first.commit <= commit) return first.firstVersion;
      break;
    }
  }
  return 0;
}
