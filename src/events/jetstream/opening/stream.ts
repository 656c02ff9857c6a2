import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';
import { ignoreExistingStream, ignoreMissingStream, type JetStreamApi, type StreamInfo } from '../api.ts';
import { assertStreamUsable } from './check-stream.ts';
import { assertReplicasAgree } from './compare-replicas.ts';
import { fencedFor } from '../editions/fence-edition.ts';
import { listEditions } from '../editions/remove.ts';
import { stateStreamOf } from '../editions/state.ts';
import { settleState } from '../editions/switch.ts';
import { expectingLast, lastSequenceIn } from '../fence.ts';
import {
  descriptorSequence,
  descriptorSubject,
  decodeDescriptor,
  encodeDescriptor,
  firstEdition,
  formatVersion,
  natsStreamOf,
  subjectOf,
  type Descriptor,
} from '../message.ts';
import { isNotReady, toOpenError } from './open-failure.ts';

/** How long to wait for servers that are still starting, and the delay between attempts. */
export const startTimeoutMs = 20_000;
const startRetryMs = 250;

export interface LogStream extends Descriptor {
  readonly edition: number;
  /** The actual replica count, which may be higher than the configured one. */
  readonly replicas: number;
  /** True for an incomplete copy of another log, which must not be used as a normal log. */
  readonly copyUnfinished: boolean;
}

export interface LogStreamOptions {
  readonly api: JetStreamApi;
  readonly space: string;
  /** For a new stream. */
  readonly replicas: number;
  /** For an existing stream. */
  readonly replicasMin: number;
  readonly clock: Clock;
  readonly logger: Logger;
  /** How long to wait for servers that are just starting. */
  readonly timeoutMs: number;
  /** Returns the descriptor for a new log. If this is undefined, a missing log is an error. */
  readonly describeNew: (() => Descriptor) | undefined;
}

/**
 * Finds or creates the log's NATS stream.
 * @throws {LogUnavailable} with a suggested fix.
 * @throws {LogCorrupt}
 */
export async function openLogStream(options: LogStreamOptions): Promise<LogStream> {
  const { space, clock, timeoutMs, logger } = options;
  const deadline = clock.monotonicMs() + timeoutMs;
  for (;;) {
    try {
      const { current: edition } = await settleState(options);
      const stream = natsStreamOf(space, edition);
      const info = await findOrCreateStream(options, edition);
      if (info === undefined || fencedFor(info) !== undefined) {
        // Another node may have switched editions just now.
        if (clock.monotonicMs() > deadline) throw missingStream(space, info || edition === firstEdition ? stateStreamOf(space) : stream);
        await clock.sleep(startRetryMs);
        continue;
      }
      assertStreamUsable(info, { ...options, replicas: options.replicasMin, stream });
      const descriptor = await findOrCreateDescriptor(options, edition);
      const { num_replicas: replicas, metadata } = info.config;
      await assertReplicasAgree({ ...options, stream, last: info.state.last_seq, leader: info.cluster?.leader, replicas });
      return { ...descriptor, edition, replicas, copyUnfinished: descriptor.copyOf !== undefined && metadata?.[copyKey] !== copyComplete };
    } catch (cause) {
      if (cause instanceof LogUnavailable || cause instanceof LogCorrupt) throw cause;
      if (!isNotReady(cause) || clock.monotonicMs() > deadline) throw toOpenError(cause, options);
      logger.debug({ err: cause }, 'JetStream is not ready yet');
      await clock.sleep(startRetryMs);
    }
  }
}

function missingStream(space: string, stream: string): LogUnavailable {
  return new LogUnavailable(
    `the event log of the space ${space} needs the NATS stream ${stream}, which is missing or outdated: ` +
      'restore all NATS streams of the space together, or restore a backup into another space',
  );
}

const copyKey = 'starling_copy';
const copyComplete = 'complete';

/**
 * Marks a copy as unfinished or complete.
 * @throws {JetStreamError}
 * @throws {NatsRequestFailed}
 */
export async function markCopy(api: JetStreamApi, stream: string, unfinished: boolean): Promise<void> {
  const { config } = await api.streamInfo(stream);
  await api.updateStream(stream, { ...config, metadata: { ...config.metadata, [copyKey]: unfinished ? 'unfinished' : copyComplete } });
}

/** Returns undefined if the stream is missing although the space has a log. An empty log must never take its place. */
async function findOrCreateStream(options: LogStreamOptions, edition: number): Promise<StreamInfo | undefined> {
  const { api, space, replicas, describeNew } = options;
  const stream = natsStreamOf(space, edition);
  const found = await api.streamInfo(stream).catch(ignoreMissingStream);
  if (found || edition !== firstEdition) return found;
  if ((await listEditions(options)).some((other) => other !== firstEdition)) return undefined;
  if (describeNew === undefined) throw new LogUnavailable(`there is no event log in JetStream: it has no stream ${stream}`);
  // Another node may have just created it with a different replica count.
  await api.createStream(stream, streamConfig(space, replicas)).catch(ignoreExistingStream);
  return api.streamInfo(stream);
}

function streamConfig(space: string, replicas: number): object {
  return {
    subjects: [descriptorSubject(space), subjectOf(space, '*')],
    storage: 'file',
    num_replicas: replicas,
    retention: 'limits',
    discard: 'new',
    max_msgs: -1,
    max_bytes: -1,
    max_age: 0,
    max_msgs_per_subject: -1,
    deny_delete: true,
    deny_purge: true,
    // The minimum, in nanoseconds. Deduplication by message id is not needed, because the expected sequence already prevents duplicates.
    duplicate_window: 100_000_000,
    // Lets every replica serve reads by sequence, not only the leader.
    allow_direct: true,
    metadata: { starling_format: String(formatVersion) },
  };
}

/** If nodes race to write the descriptor, the first one determines the log's identity. */
async function findOrCreateDescriptor({ api, space, describeNew }: LogStreamOptions, edition: number): Promise<Descriptor> {
  const stream = natsStreamOf(space, edition);
  for (;;) {
    const first = await api.messageAt(stream, descriptorSequence);
    if (first) return decodeDescriptor(first.data);
    if (describeNew === undefined || edition !== firstEdition)
      throw new LogUnavailable(`there is no event log in JetStream: the stream ${stream} is empty`);
    await api.publish(descriptorSubject(space), encodeDescriptor(describeNew()), expectingLast(0)).catch((error: unknown) => {
      if (lastSequenceIn(error) === undefined) throw error;
    });
  }
}
