import type { Clock } from '../../../platform/clock.ts';
import { LogCorrupt } from '../../event-log.ts';
import type { JetStreamApi, StoredMessage } from '../api.ts';
import { commitOf } from '../message.ts';

// A server that lost power may have lost messages that it had not synced. Together with one that never had them it can form a majority, and gives their numbers
// to new messages. The other servers keep the old ones: nats-server never compares them, and readers then see one or the other, by chance.

/** How often a message is read. A random replica answers each time: of three, one that differs is missed once in 650 messages. */
const readsPerMessage = 16;

/** How long a leader may take to have a message that a replica has already. */
const leaderBehindMs = 2_000;
const leaderPollMs = 100;

export interface ReplicasToCompare {
  readonly api: JetStreamApi;
  readonly stream: string;
  /** Sequence of the last message, as the leader knows it. */
  readonly last: number;
  readonly replicas: number;
  readonly clock: Clock;
}

/**
 * Reads some messages from all replicas: the last ones, further apart the older they are, and one past the end, which nobody may have.
 * @throws {LogCorrupt} with the cure, when one reads differently.
 */
export async function assertReplicasAgree({ api, stream, last, replicas, clock }: ReplicasToCompare): Promise<void> {
  if (replicas === 1) return;

  async function differs(sequence: number): Promise<boolean> {
    const reads = Array.from({ length: readsPerMessage }, () => api.messageOfReplica(stream, sequence).catch(() => undefined));
    // A replica that is behind has none yet.
    const found = (await Promise.all(reads)).filter((message) => message !== undefined);
    if (found.length === 0) return false;
    const expected = await ofLeader(sequence);
    return expected === undefined || found.some((message) => !isSame(message, expected));
  }

  async function ofLeader(sequence: number): Promise<StoredMessage | undefined> {
    for (const giveUpAt = clock.monotonicMs() + leaderBehindMs; ;) {
      const message = await api.messageOfLeader(stream, sequence);
      if (message !== undefined || clock.monotonicMs() > giveUpAt) return message;
      await clock.sleep(leaderPollMs);
    }
  }

  const sequences = [last + 1];
  for (let back = 0; back < last; back = 2 * back || 1) sequences.push(last - back);
  const different = await Promise.all(sequences.map(differs));
  const first = Math.min(...sequences.filter((_, index) => different[index]));
  if (first === Infinity) return;
  throw new LogCorrupt(
    `commit ${commitOf(first)} is not the same on all servers of the NATS stream ${stream}: servers that lost power have lost commits. ` +
      `To go on with what its leader has, run "nats stream edit ${stream} --replicas 1" and then "--replicas ${replicas}", start the nodes again, ` +
      'and build the read models again with "starling replay". With "sync_interval: always" in their configuration, servers lose nothing',
  );
}

function isSame(a: StoredMessage, b: StoredMessage): boolean {
  return a.subject === b.subject && Buffer.compare(a.data, b.data) === 0;
}
