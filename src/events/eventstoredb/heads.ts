import { LRUCache } from 'lru-cache';
import { LogUnavailable } from '../event-log.ts';
import { isExpected } from '../stream-chain.ts';
import type { ExpectedVersion, StreamHead } from '../event-log.ts';
import type { LogId, StreamName } from '../ids.ts';
import { lastOf } from './chunks.ts';
import type { EsdbClient } from './client.ts';
import { placeInCommit } from './format.ts';

/** Streams whose ends are remembered, to check the position that an append expects: about 300 bytes each. */
const streamHeadsMax = 65_536;

export type StreamHeads = ReturnType<typeof createStreamHeads>;

/** Where streams end. What is remembered stays true: a stream never shrinks, and its events never change. */
export function createStreamHeads(client: EsdbClient, logId: LogId, prefix: string) {
  const known = new LRUCache<StreamName, StreamHead>({ max: streamHeadsMax });

  /**
   * Asks the leader. A single node answers an append only when its index has it, and this reads the index: so it is linearizable.
   * In a cluster too, while only one node believes that it leads. A leader that was cut off believes it until its heartbeats time out, and may answer from
   * the past. It cannot complete an append, so two writers stay harmless.
   * @throws {LogUnavailable}
   */
  async function find(stream: StreamName): Promise<ExpectedVersion> {
    const last = await lastOf(client.readStream(prefix + stream, { backwards: true, count: 1 }));
    if (last === undefined) return 'no-stream';
    const { index, count } = placeInCommit(last);
    if (index !== count - 1) throw new LogUnavailable(`${stream}: its last commit is not complete yet`);
    const head = { version: last.revision, position: { logId, commit: last.position, index } };
    known.set(stream, head);
    return head;
  }

  return {
    find,
    remember: (stream: StreamName, head: StreamHead) => void known.set(stream, head),
    /** Is this where the stream ends, as far as is known? @throws {LogUnavailable} */
    async isHead(stream: StreamName, expected: StreamHead): Promise<boolean> {
      const head = known.get(stream);
      if (head !== undefined && head.version >= expected.version) return isExpected(expected, head);
      const found = await find(stream);
      return found !== 'no-stream' && isExpected(expected, found);
    },
  };
}
