import type { Clock } from '../../../platform/clock.ts';
import { LogCorrupt } from '../../event-log.ts';
import type { JetStreamApi, StoredMessage } from '../api.ts';
import { commitOf } from '../message.ts';

// Detects replicas that have diverged. After a power failure, a server may lack messages that it had not synced. It can then form a
// majority with a server that never received them, and reuse their sequence numbers. The remaining servers keep the old messages.
// nats-server never compares them, so readers would see either version at random.

/** Each read goes to a random replica. With three replicas, 16 reads miss a given one with a probability of 1 in 650. */
const readsPerMessage = 16;

/** How long to wait for the leader to return a message that a replica already has. */
const leaderBehindMs = 2_000;
const leaderPollMs = 100;

export interface ReplicasToCompare {
  readonly api: JetStreamApi;
  readonly stream: string;
  /** The last sequence according to the leader. */
  readonly last: number;
  readonly leader: string | undefined;
  readonly replicas: number;
  readonly clock: Clock;
}

/**
 * Compares a sample of messages across the replicas: the last message, older ones at exponentially growing distances, and the sequence just
 * past the leader's end.
 * @throws {LogCorrupt} with recovery instructions if they differ.
 */
export async function assertReplicasAgree({ api, stream, last, leader, replicas, clock }: ReplicasToCompare): Promise<void> {
  if (replicas === 1) return;

  async function differs(sequence: number): Promise<boolean> {
    const reads = Array.from({ length: readsPerMessage }, () => api.messageFromReplica(stream, sequence).catch(() => undefined));
    // A lagging replica may not have the message yet, which is not a divergence.
    const found = (await Promise.all(reads)).filter((message) => message !== undefined);
    if (found.length === 0) return false;
    const expected = await readFromLeader(sequence);
    // The leader counts the message, but cannot read it. Continuing with its data would destroy the sound copies.
    if (expected === undefined && sequence <= last)
      throw new LogCorrupt(
        `commit ${commitOf(sequence)} is damaged on the NATS server ${leader}, but another server has it: replace the storage of ${leader}, as "In a cluster" in docs/running/repair.md describes`,
      );
    return expected === undefined || found.some((message) => !isSame(message, expected));
  }

  async function readFromLeader(sequence: number): Promise<StoredMessage | undefined> {
    for (const deadline = clock.monotonicMs() + leaderBehindMs; ;) {
      const message = await api.messageFromLeader(stream, sequence);
      if (message !== undefined || clock.monotonicMs() > deadline) return message;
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
      `To continue with the leader's data, run "nats stream edit ${stream} --replicas 1" and then "--replicas ${replicas}", restart the nodes, ` +
      'and rebuild the read models with "starling replay". To prevent this, set "sync_interval: always" in the configuration of the servers',
  );
}

function isSame(a: StoredMessage, b: StoredMessage): boolean {
  return a.subject === b.subject && Buffer.compare(a.data, b.data) === 0;
}
