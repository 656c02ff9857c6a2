import { LogCorrupt, LogUnavailable, type RecordedCommit } from '../event-log.ts';
import type { EventTypes } from '../event-types.ts';
import { assertSize } from '../stream-chain.ts';
import { JetStreamError, type JetStreamApi, type StoredMessage } from './api.ts';
import { remedyFor } from './append-failure.ts';
import { expectingSequence } from './fence.ts';
import { commitOf, encodeMessage, natsStreamOf, sequenceOf, subjectOf } from './message.ts';
import { isTransient, withRetries, type RetryPorts } from './retry.ts';

/** How much is published before waiting for acknowledgments. Ordinary appends on the same connection queue behind it. */
export const windowMessagesMax = 256;
const windowBytesMax = 1024 * 1024;

export interface SpacePorts extends RetryPorts {
  readonly api: JetStreamApi;
  readonly space: string;
}

/** Stores consecutive commits under their own numbers. See `writeMessages`. */
export async function writeCommits(
  ports: SpacePorts & { readonly eventTypes: EventTypes },
  edition: number,
  commits: readonly RecordedCommit[],
): Promise<void> {
  const messages = commits.map((commit) => {
    const data = encodeMessage(commit, ports.eventTypes);
    assertSize(commit.stream, data.length);
    return { sequence: sequenceOf(commit.commit), subject: subjectOf(ports.space, commit.stream, edition), data };
  });
  await writeMessages(ports, edition, messages);
}

/**
 * Stores consecutive messages with pipelined publishes. Each is accepted only at its own sequence, so a lost message cannot shift the later
 * ones, and several processes may write the same messages at once.
 * @throws {LogCorrupt} if a different message has one of the sequences.
 */
export async function writeMessages(ports: SpacePorts, edition: number, messages: readonly StoredMessage[]): Promise<void> {
  const { api } = ports;
  const stream = natsStreamOf(ports.space, edition);

  async function write({ sequence, subject, data }: StoredMessage): Promise<void> {
    try {
      await api.publish(subject, data, expectingSequence(sequence));
    } catch (cause) {
      rejectIfRefused(stream, cause);
      const stored = await api.messageFromLeader(stream, sequence);
      if (stored === undefined) throw cause;
      if (Buffer.compare(stored.data, data) === 0) return;
      throw new LogCorrupt(
        `commit ${commitOf(sequence)} differs in the copy because another process is writing to it: delete the copy and start again`,
      );
    }
  }

  for (let pending of windowsOf(messages)) {
    await withRetries(ports, async () => {
      const results = await Promise.allSettled(pending.map(write));
      pending = pending.filter((_, index) => results[index]!.status === 'rejected');
      for (const result of results) if (result.status === 'rejected') throw result.reason;
    });
  }
}

/** @throws {LogUnavailable} with a suggested fix, if repeating the publish that failed with `cause` would not help. */
export function rejectIfRefused(stream: string, cause: unknown): void {
  if (cause instanceof JetStreamError && !isTransient(cause))
    throw new LogUnavailable(`cannot write to the NATS stream ${stream}: ${cause.message}${remedyFor(cause)}`, { cause });
}

function* windowsOf(messages: readonly StoredMessage[]): Generator<readonly StoredMessage[]> {
  let window: StoredMessage[] = [];
  let bytes = 0;
  for (const message of messages) {
    window.push(message);
    bytes += message.data.length;
    if (window.length < windowMessagesMax && bytes < windowBytesMax) continue;
    yield window;
    [window, bytes] = [[], 0];
  }
  if (window.length > 0) yield window;
}
