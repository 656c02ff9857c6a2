import { LRUCache } from 'lru-cache';
import { LogCorrupt } from '../event-log.ts';
import { headAfter } from '../stream-chain.ts';
import type { RecordedCommit, StreamHead } from '../event-log.ts';
import type { LogId, StreamName } from '../ids.ts';
import { orUnavailable } from './api.ts';
import type { JetStreamApi, StoredMessage } from './api.ts';
import { decodeMessage, sequenceOf } from './message.ts';
import type { EventTypes } from '../event-types.ts';

/** Commits of which stream and version are remembered, to check what an append expects: about 100 bytes each. */
const knownCommitsMax = 65_536;

export type KnownCommits = ReturnType<typeof createKnownCommits>;

/** Remembers stream and version of commits that were read or appended. Others are looked up by their number. */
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

  function remember(of: StreamName, { version, position }: StreamHead): void {
    heads.set(position.commit, { stream: of, version, position });
  }

  /** @throws {LogCorrupt} */
  function decode(message: StoredMessage): RecordedCommit {
    const commit = decodeMessage(message, eventTypes);
    remember(commit.stream, headAfter(logId, commit));
    return commit;
  }

  /** @throws {LogUnavailable} @throws {LogCorrupt} */
  async function find(commit: number): Promise<RecordedCommit | undefined> {
    const message = await orUnavailable(api.messageAt(stream, sequenceOf(commit)));
    return message && decode(message);
  }

  /** @throws {LogUnavailable} @throws {LogCorrupt} also when it is missing. */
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
    /** Where the stream of this commit ended with it. */
    async headAt(commit: number): Promise<StreamHead> {
      const known = heads.get(commit);
      if (known === undefined) return headAfter(logId, await read(commit));
      const { version, position } = known;
      return { version, position };
    },
    /** Did the stream once end like this? */
    async isHead(of: StreamName, { version, position }: StreamHead): Promise<boolean> {
      if (!heads.has(position.commit)) await find(position.commit);
      const found = heads.get(position.commit);
      return found !== undefined && found.stream === of && found.version === version && found.position.index === position.index;
    },
  };
}
