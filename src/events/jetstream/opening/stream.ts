import type { Clock } from '../../../platform/clock.ts';
import type { Logger } from '../../../platform/logger.ts';
import { LogCorrupt, LogUnavailable } from '../../event-log.ts';
import { JetStreamError, notFound } from '../api.ts';
import type { JetStreamApi, StreamInfo } from '../api.ts';
import { assertStreamFits } from './check-stream.ts';
import { assertReplicasAgree } from './compare-replicas.ts';
import { expectingLast, lastSequenceIn } from '../fence.ts';
import { aboutSequence, aboutSubject, decodeAbout, encodeAbout, formatVersion, natsStreamOf, subjectOf } from '../message.ts';
import type { About } from '../message.ts';
import { isNotReady, openingRefusal } from './refusal.ts';

/** How long opening the log waits for servers that start together, and the pause between two tries. */
export const startPatienceMs = 20_000;
const startRetryMs = 250;

export interface LogStream extends About {
  /** As many as the stream has, which may be more than were asked for. */
  readonly replicas: number;
  /** It is a copy of another log that is not complete: nobody may take it for the whole log. */
  readonly copyUnfinished: boolean;
}

export interface LogStreamOptions {
  readonly api: JetStreamApi;
  readonly space: string;
  readonly replicas: number;
  readonly clock: Clock;
  readonly logger: Logger;
  /** How long to wait for servers that are just starting. */
  readonly patienceMs: number;
  /** What a new log says about itself. Without it none is made. */
  readonly aboutNew: (() => About) | undefined;
}

/** Finds the NATS stream of the log, or makes it. @throws {LogUnavailable} with the cure. @throws {LogCorrupt} */
export async function openLogStream(options: LogStreamOptions): Promise<LogStream> {
  const { clock, patienceMs, logger } = options;
  const giveUpAt = clock.monotonicMs() + patienceMs;
  for (;;) {
    try {
      const info = await findOrMakeStream(options);
      assertStreamFits(info, options);
      const about = await findOrMakeAbout(options);
      const { num_replicas: replicas, metadata } = info.config;
      await assertReplicasAgree({ ...options, stream: natsStreamOf(options.space), last: info.state.last_seq, replicas });
      return { ...about, replicas, copyUnfinished: about.copyOf !== undefined && metadata?.[copyKey] !== copyComplete };
    } catch (cause) {
      if (cause instanceof LogUnavailable || cause instanceof LogCorrupt) throw cause;
      if (!isNotReady(cause) || clock.monotonicMs() > giveUpAt) throw openingRefusal(cause, options);
      logger.debug({ err: cause }, 'JetStream is not ready yet');
      await clock.sleep(startRetryMs);
    }
  }
}

const copyKey = 'starling_copy';
const copyComplete = 'complete';

/** Marks a copy as unfinished or complete. @throws {JetStreamError} @throws {NatsRequestFailed} */
export async function markCopy(api: JetStreamApi, space: string, unfinished: boolean): Promise<void> {
  const stream = natsStreamOf(space);
  const { config } = await api.streamInfo(stream);
  await api.updateStream(stream, { ...config, metadata: { ...config.metadata, [copyKey]: unfinished ? 'unfinished' : copyComplete } });
}

async function findOrMakeStream({ api, space, replicas, aboutNew }: LogStreamOptions): Promise<StreamInfo> {
  const stream = natsStreamOf(space);
  const found = await api.streamInfo(stream).catch((error: unknown) => {
    if (error instanceof JetStreamError && error.errorCode === notFound.stream) return undefined;
    throw error;
  });
  if (found) return found;
  if (aboutNew === undefined) throw new LogUnavailable(`there is no event log in JetStream: it has no stream ${stream}`);
  await api.createStream(stream, streamConfig(space, replicas)).catch((error: unknown) => {
    // Another node made it a moment ago, with another number of replicas.
    if (!(error instanceof JetStreamError && error.errorCode === nameInUse)) throw error;
  });
  return api.streamInfo(stream);
}

const nameInUse = 10_058;

function streamConfig(space: string, replicas: number): object {
  return {
    subjects: [aboutSubject(space), subjectOf(space, '*')],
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
    // The least that is allowed, in nanoseconds. Messages have no ids, since the expected sequence keeps a second copy out.
    duplicate_window: 100_000_000,
    // Any replica may answer a read by number, and not the leader alone.
    allow_direct: true,
    metadata: { starling_format: String(formatVersion) },
  };
}

/** The first node to write the first message decides which log this is. */
async function findOrMakeAbout({ api, space, aboutNew }: LogStreamOptions): Promise<About> {
  const stream = natsStreamOf(space);
  for (;;) {
    const first = await api.messageAt(stream, aboutSequence);
    if (first) return decodeAbout(first.data);
    if (aboutNew === undefined) throw new LogUnavailable(`there is no event log in JetStream: the stream ${stream} is empty`);
    await api.publish(aboutSubject(space), encodeAbout(aboutNew()), expectingLast(0)).catch((error: unknown) => {
      if (lastSequenceIn(error) === undefined) throw error;
    });
  }
}
