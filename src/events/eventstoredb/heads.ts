import { LRUCache } from 'lru-cache';
import { LogUnavailable, type ExpectedVersion, type StreamHead } from '../event-log.ts';
import { isExpected } from '../stream-chain.ts';
import type { LogId, StreamName } from '../ids.ts';
import { readLast } from './chunks.ts';
import type { EsdbClient } from './client.ts';
import { indexInCommit } from './format.ts';

/** The number of cached stream heads, at about 300 bytes each. They are used to validate the position that an append expects. */
const streamHeadsMax = 65_536;

export type StreamHeads = ReturnType<typeof createStreamHeads>;

/** Looks up and caches stream heads. A cached version-to-position mapping stays valid, because streams are append-only. */
export function createStreamHeads(client: EsdbClient, logId: LogId, prefix: string) {
  const cache = new LRUCache<StreamName, StreamHead>({ max: streamHeadsMax });

  /**
   * Reads the head from the leader. On a single node this is linearizable, because the node indexes an append before acknowledging it, and
   * this reads the index.
   * The same holds in a cluster while only one node considers itself the leader. A partitioned leader can return a stale head until its
   * heartbeats time out. It cannot complete an append, however, so concurrent writers are still safe.
   * @throws {LogUnavailable}
   */
  async function find(stream: StreamName): Promise<ExpectedVersion> {
    const last = await readLast(client.readStream(prefix + stream, { backwards: true, count: 1 }));
    if (last === undefined) return 'no-stream';
    const { index, count } = indexInCommit(last);
    if (index !== count - 1) throw new LogUnavailable(`${stream}: its last commit is not complete yet`);
    const head = { version: last.revision, position: { logId, commit: last.position, index } };
    cache.set(stream, head);
    return head;
  }

  return {
    find,
    remember: (stream: StreamName, head: StreamHead) => void cache.set(stream, head),
    /**
     * Returns whether `expected` is the latest known head of the stream.
     * @throws {LogUnavailable}
     */
    async isHead(stream: StreamName, expected: StreamHead): Promise<boolean> {
      const head = cache.get(stream);
      if (head !== undefined && head.version >= expected.version) return isExpected(expected, head);
      const found = await find(stream);
      return found !== 'no-stream' && isExpected(expected, found);
    },
  };
}
