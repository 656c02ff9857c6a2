import { LRUCache } from 'lru-cache';
import { LogCorrupt, type RecordedCommit, type StreamHead } from '../event-log.ts';
import { headAfter } from '../stream-chain.ts';
import type { LogId, StreamName } from '../ids.ts';
import { orUnavailable, type JetStreamApi, type StoredMessage } from './api.ts';
import { decodeMessage, EditionEnded, isEndMarker, sequenceOf } from './message.ts';
import type { EventTypes } from '../event-types.ts';

/** The number of cached commits, at about 100 bytes each. They are used to validate the head that an append expects. */
const knownCommitsMax = 65_536;

export type KnownCommits = ReturnType<typeof createKnownCommits>;

/** Caches the stream and version of commits that were read or appended. On a cache miss, the commit is fetched by number. */
export function createKnownCommits({
  api,
  stream,
  logId,
  eventTypes,
}: {
  api: JetStreamApi;
  stream: string;
  logId: LogId;
  eventTypes: EventTypes;
}) {
  const heads = new LRUCache<number, StreamHead & { readonly stream: StreamName }>({ max: knownCommitsMax });

  function remember(streamName: StreamName, { version, position }: StreamHead): void {
    heads.set(position.commit, { stream: streamName, version, position });
  }

  /** @throws {LogCorrupt} */
  function decode(message: StoredMessage): RecordedCommit {
    const commit = decodeMessage(message, eventTypes);
    remember(commit.stream, headAfter(logId, commit));
    return commit;
  }

  /**
   * @throws {LogUnavailable}
   * @throws {LogCorrupt}
   */
  async function find(commit: number): Promise<RecordedCommit | undefined> {
    const message = await orUnavailable(api.messageAt(stream, sequenceOf(commit)));
    if (message !== undefined) return decode(message);
    // The commit may exist in a later edition.
    const last = await orUnavailable(api.lastMessage(stream));
    if (last !== undefined && isEndMarker(last)) throw new EditionEnded();
    return undefined;
  }

  /**
   * @throws {LogUnavailable}
   * @throws {LogCorrupt} if the commit is damaged or missing.
   */
  async function read(commit: number): Promise<RecordedCommit> {
    const found = await find(commit);
    if (found === undefined) throw new LogCorrupt(`commit ${commit} is missing from the log`);
    return found;
  }

  return {
    remember,
    decode,
    find,
    read,
    /** Returns the head that the commit's stream had immediately after that commit. */
    async headAt(commit: number): Promise<StreamHead> {
      const known = heads.get(commit);
      if (known === undefined) return headAfter(logId, await read(commit));
      const { version, position } = known;
      return { version, position };
    },
    /** Returns whether this is a current or former head of the stream. */
    async isHead(streamName: StreamName, { version, position }: StreamHead): Promise<boolean> {
      if (!heads.has(position.commit)) await find(position.commit);
      const found = heads.get(position.commit);
      return found !== undefined && found.stream === streamName && found.version === version && found.position.index === position.index;
    },
  };
}
