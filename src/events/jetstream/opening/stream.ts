import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';
import { JetStreamError, notFoundCodes } from '../api.ts';
import type { JetStreamApi, StreamInfo } from '../api.ts';
import { assertStreamUsable } from './check-stream.ts';
import { assertReplicasAgree } from './compare-replicas.ts';
import { expectingLast, lastSequenceIn } from '../fence.ts';
import {
  descriptorSequence,
  descriptorSubject,
  decodeDescriptor,
  encodeDescriptor,
  formatVersion,
  natsStreamOf,
  subjectOf,
} from '../message.ts';
import type { Descriptor } from '../message.ts';
import { isNotReady, toOpenError } from './open-failure.ts';

/** How long to wait for servers that are still starting, and the delay between attempts. */
export const startTimeoutMs = 20_000;
const startRetryMs = 250;

export interface LogStream extends Descriptor {
  /** The actual replica count, which may be higher than the configured one. */
  readonly replicas: number;
  /** True for an incomplete copy of another log, which must not be used as a normal log. */
  readonly copyUnfinished: boolean;
}

export interface LogStreamOptions {
  readonly api: JetStreamApi;
  readonly space: string;
  readonly replicas: number;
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
  const { clock, timeoutMs, logger } = options;
  const deadline = clock.monotonicMs() + timeoutMs;
  for (;;) {
    try {
      const info = await findOrCreateStream(options);
      assertStreamUsable(info, options);
      const descriptor = await findOrCreateDescriptor(options);
      const { num_replicas: replicas, metadata } = info.config;
      await assertReplicasAgree({ ...options, stream: natsStreamOf(options.space), last: info.state.last_seq, replicas });
      return { ...descriptor, replicas, copyUnfinished: descriptor.copyOf !== undefined && metadata?.[copyKey] !== copyComplete };
    } catch (cause) {
      if (cause instanceof LogUnavailable || cause instanceof LogCorrupt) throw cause;
      if (!isNotReady(cause) || clock.monotonicMs() > deadline) throw toOpenError(cause, options);
      logger.debug({ err: cause }, 'JetStream is not ready yet');
      await clock.sleep(startRetryMs);
    }
  }
}

const copyKey = 'starling_copy';
const copyComplete = 'complete';

/**
 * Marks a copy as unfinished or complete.
 * @throws {JetStreamError}
 * @throws {NatsRequestFailed}
 */
export async function markCopy(api: JetStreamApi, space: string, unfinished: boolean): Promise<void> {
  const stream = natsStreamOf(space);
  const { config } = await api.streamInfo(stream);
  await api.updateStream(stream, { ...config, metadata: { ...config.metadata, [copyKey]: unfinished ? 'unfinished' : copyComplete } });
}

async function findOrCreateStream({ api, space, replicas, describeNew }: LogStreamOptions): Promise<StreamInfo> {
  const stream = natsStreamOf(space);
  const found = await api.streamInfo(stream).catch((error: unknown) => {
    if (error instanceof JetStreamError && error.errorCode === notFoundCodes.stream) return undefined;
    throw error;
  });
  if (found) return found;
  if (describeNew === undefined) throw new LogUnavailable(`there is no event log in JetStream: it has no stream ${stream}`);
  await api.createStream(stream, streamConfig(space, replicas)).catch((error: unknown) => {
    // Another node has just created it with a different replica count.
    if (!(error instanceof JetStreamError && error.errorCode === nameInUse)) throw error;
  });
  return api.streamInfo(stream);
}

const nameInUse = 10_058;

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
async function findOrCreateDescriptor({ api, space, describeNew }: LogStreamOptions): Promise<Descriptor> {
  const stream = natsStreamOf(space);
  for (;;) {
    const first = await api.messageAt(stream, descriptorSequence);
    if (first) return decodeDescriptor(first.data);
    if (describeNew === undefined) throw new LogUnavailable(`there is no event log in JetStream: the stream ${stream} is empty`);
    await api.publish(descriptorSubject(space), encodeDescriptor(describeNew()), expectingLast(0)).catch((error: unknown) => {
      if (lastSequenceIn(error) === undefined) throw error;
    });
  }
}
