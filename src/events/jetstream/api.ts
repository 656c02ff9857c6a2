import type { Msg, MsgHdrs } from 'nats';
import type { Clock } from '../../platform/clock.ts';
import { NatsRequestFailed } from '../../platform/nats/pending-requests.ts';
import type { NatsRequests } from '../../platform/nats/nats-requests.ts';
import { createHedgedRead } from '../../platform/nats/hedged-read.ts';
import { LogUnavailable } from '../event-log.ts';

/**
 * After this timeout, the outcome of an append is unknown. It is far above a busy server's latency, and below the timeout of a command
 * attempt.
 */
export const replyTimeoutMs = 3_000;

/** An error reply from JetStream. `errorCode` is defined in errors.json in nats-server. */
export class JetStreamError extends Error {
  override readonly name = 'JetStreamError';
  readonly errorCode: number;
  constructor(errorCode: number, description: string) {
    super(description);
    this.errorCode = errorCode;
  }
}

/** One message of a stream. */
export interface StoredMessage {
  readonly sequence: number;
  readonly subject: string;
  readonly data: Uint8Array;
  /** When the server received the message, in milliseconds since the epoch. Not every reply includes it. */
  readonly storedAt?: number;
}

export interface StreamInfo {
  readonly config: {
    readonly subjects?: readonly string[];
    readonly num_replicas: number;
    readonly retention: string;
    readonly discard: string;
    readonly max_msgs: number;
    readonly max_bytes: number;
    readonly max_age: number;
    readonly max_msgs_per_subject: number;
    readonly allow_direct?: boolean;
    readonly placement?: object;
    readonly republish?: object;
    readonly metadata?: Readonly<Record<string, string>>;
  };
  readonly state: { readonly messages: number; readonly bytes: number; readonly first_seq: number; readonly last_seq: number };
  readonly cluster?: {
    readonly leader?: string;
    /** `active` is the time in nanoseconds since the leader last had contact with the replica. */
    readonly replicas?: readonly { readonly name: string; readonly active: number; readonly current?: boolean }[];
  };
  /** The server's time. */
  readonly ts?: string;
}

export const notFoundCodes = { stream: 10_059, message: 10_037 };

export function hasErrorCode(error: unknown, ...codes: readonly number[]): boolean {
  return error instanceof JetStreamError && codes.includes(error.errorCode);
}

/** Rethrows every error except "stream not found". */
export function ignoreMissingStream(error: unknown): undefined {
  if (!hasErrorCode(error, notFoundCodes.stream)) throw error;
}

/** Rethrows every error except the one for a stream that already exists with other settings. */
export function ignoreExistingStream(error: unknown): undefined {
  if (!hasErrorCode(error, 10_058)) throw error;
}

/** The subset of the JetStream API that the log uses. Every method can throw `JetStreamError` or `NatsRequestFailed`. */
export type JetStreamApi = ReturnType<typeof createJetStreamApi>;

export function createJetStreamApi(requests: NatsRequests, clock: Clock) {
  const hedgedRead = createHedgedRead(clock);

  async function call(name: string, body: object = {}): Promise<unknown> {
    return parseReply(await requests.requestIdempotent(`$JS.API.${name}`, Buffer.from(JSON.stringify(body))));
  }

  /** Reads from the stream's leader. Returns undefined if there is no such message. */
  async function get(stream: string, selector: object): Promise<StoredMessage | undefined> {
    try {
      const { message } = (await call(`STREAM.MSG.GET.${stream}`, selector)) as {
        message: { seq: number; subject: string; data?: string; time: string };
      };
      const { seq: sequence, subject, data = '', time } = message;
      return { sequence, subject, data: Buffer.from(data, 'base64'), storedAt: Date.parse(time) };
    } catch (error) {
      if (error instanceof JetStreamError && error.errorCode === notFoundCodes.message) return undefined;
      throw error;
    }
  }

  /** Reads from a random replica, which may be stale. */
  async function getFromReplica(stream: string, selector: object): Promise<StoredMessage | undefined> {
    const reply = await requests.requestIdempotent(`$JS.API.DIRECT.GET.${stream}`, Buffer.from(JSON.stringify(selector)));
    const sequence = Number(reply.headers?.get('Nats-Sequence'));
    if (!(sequence > 0)) return undefined;
    return { sequence, subject: reply.headers?.get('Nats-Subject') ?? '', data: reply.data };
  }

  const getAnywhere = (stream: string, selector: object) =>
    hedgedRead(
      () => getFromReplica(stream, selector),
      () => get(stream, selector),
    );

  return {
    /** Returns the sequence of the message once it is stored. */
    async publish(subject: string, data: Uint8Array, fence?: MsgHdrs): Promise<number> {
      return (parseReply(await requests.request(subject, data, fence)) as { seq: number }).seq;
    },
    /** Publishes a message whose precondition is meant to fail, and returns the resulting error. */
    async probe(subject: string, fence: MsgHdrs): Promise<unknown> {
      try {
        return parseReply(await requests.requestIdempotent(subject, new Uint8Array(), fence));
      } catch (error) {
        return error;
      }
    },
    streamInfo: async (stream: string) => (await call(`STREAM.INFO.${stream}`)) as StreamInfo,
    createStream: (stream: string, config: object) => call(`STREAM.CREATE.${stream}`, { ...config, name: stream }),
    updateStream: (stream: string, config: object) => call(`STREAM.UPDATE.${stream}`, config),
    deleteStream: (stream: string) => call(`STREAM.DELETE.${stream}`).catch(ignoreMissingStream),
    /** Returns the streams that store any subject that matches. */
    streamNames: async (subject: string) => ((await call('STREAM.NAMES', { subject })) as { streams: string[] | null }).streams ?? [],
    /** `leader` is the name of the server that hosts the consumer. It is absent without a cluster. */
    createConsumer: async (stream: string, consumer: string, config: object) =>
      (await call(`CONSUMER.CREATE.${stream}.${consumer}`, { stream_name: stream, config: { name: consumer, ...config } })) as {
        readonly cluster?: { readonly leader?: string };
      },
    deleteConsumer: (stream: string, consumer: string) => call(`CONSUMER.DELETE.${stream}.${consumer}`),
    /** May return undefined for an existing message that has not reached the replica yet. */
    messageAnywhere: (stream: string, sequence: number) => getAnywhere(stream, { seq: sequence }),
    /** Like `nextMessage`, but may return undefined for an existing message that has not reached the replica yet. */
    nextMessageAnywhere: (stream: string, subject: string, sequence: number) =>
      getAnywhere(stream, { seq: sequence, next_by_subj: subject }),
    /** Messages are immutable, so any replica can serve this. Falls back to the leader if the replica does not have the message yet. */
    messageAt: async (stream: string, sequence: number) =>
      (await getAnywhere(stream, { seq: sequence })) ?? (await get(stream, { seq: sequence })),
    /** Used with `messageFromLeader` to detect replicas that have diverged. */
    messageFromReplica: (stream: string, sequence: number) => getFromReplica(stream, { seq: sequence }),
    messageFromLeader: (stream: string, sequence: number) => get(stream, { seq: sequence }),
    /** Returns the first message on the subject at or after this sequence number. */
    nextMessage: (stream: string, subject: string, sequence: number) => get(stream, { seq: sequence, next_by_subj: subject }),
    /** Returns the last message on the subject, or an earlier one if the replica is stale. */
    lastMessageOn: (stream: string, subject: string) => getAnywhere(stream, { last_by_subj: subject }),
    lastMessageFromReplica: (stream: string, subject: string) => getFromReplica(stream, { last_by_subj: subject }),
    /**
     * Returns the last message of the whole stream. A narrower wildcard would make the server scan every user's subject, which blocks
     * appends.
     */
    lastMessage: (stream: string) => get(stream, { last_by_subj: '>' }),
  };
}

/**
 * Parses a JSON reply.
 * @throws {JetStreamError} if it reports an error.
 */
function parseReply(message: Msg): unknown {
  const reply = JSON.parse(Buffer.from(message.data).toString()) as { error?: { err_code?: number; description?: string } };
  if (reply.error) throw new JetStreamError(reply.error.err_code ?? 0, reply.error.description ?? 'no reason given');
  return reply;
}

/**
 * Awaits a read. A failed read changes nothing, so its outcome is never unknown.
 * @throws {LogUnavailable}
 */
export async function orUnavailable<T>(read: Promise<T>): Promise<T> {
  try {
    return await read;
  } catch (error) {
    throw toLogUnavailable(error);
  }
}

/** Translates a NATS or JetStream error into `LogUnavailable`. */
export function toLogUnavailable(error: unknown): unknown {
  if (!(error instanceof NatsRequestFailed || error instanceof JetStreamError)) return error;
  // A server whose disk has filled up stops answering JetStream requests without saying why. The advice comes first, so that it survives truncation.
  const advice = `check the NATS servers' /healthz for a full disk, and see docs/running/troubleshooting.md`;
  return new LogUnavailable(`JetStream request failed (${advice}): ${error.message}`, { cause: error });
}
