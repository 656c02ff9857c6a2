import type { Msg, MsgHdrs } from 'nats';
import type { Clock } from '../../platform/clock.ts';
import { NatsRequestFailed } from '../../platform/nats/pending-requests.ts';
import type { NatsRequests } from '../../platform/nats/nats-requests.ts';
import { createAskAnywhere } from '../../platform/nats/silent-replica.ts';
import { LogUnavailable } from '../event-log.ts';

/** How long JetStream may take to answer. Then the outcome of an append is unknown. Far above a busy server's time, below one try of a command. */
export const answerTimeoutMs = 3_000;

/** A refusal of JetStream. `errorCode` is that of the server's errors.json. */
export class JetStreamRefused extends Error {
  override readonly name = 'JetStreamRefused';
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
  /** When the server got it, if the answer says so. Milliseconds since the epoch. */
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
    readonly metadata?: Readonly<Record<string, string>>;
  };
  readonly state: { readonly messages: number; readonly bytes: number; readonly first_seq: number; readonly last_seq: number };
  readonly cluster?: {
    readonly leader?: string;
    /** `active`: nanoseconds since the leader heard from it. */
    readonly replicas?: readonly { readonly name: string; readonly active: number }[];
  };
}

export const notFound = { stream: 10_059, message: 10_037 };

/** The requests of the JetStream API that the log needs. All @throws {JetStreamRefused} @throws {NatsRequestFailed} */
export type JetStreamApi = ReturnType<typeof createJetStreamApi>;

export function createJetStreamApi(requests: NatsRequests, clock: Clock) {
  const askAnywhere = createAskAnywhere(clock);

  async function call(name: string, body: object = {}): Promise<unknown> {
    return answerOf(await requests.ask(`$JS.API.${name}`, Buffer.from(JSON.stringify(body))));
  }

  /** Asks the leader of the stream. Undefined when there is no such message. */
  async function get(stream: string, which: object): Promise<StoredMessage | undefined> {
    try {
      const { message } = (await call(`STREAM.MSG.GET.${stream}`, which)) as {
        message: { seq: number; subject: string; data?: string; time: string };
      };
      const { seq: sequence, subject, data = '', time } = message;
      return { sequence, subject, data: Buffer.from(data, 'base64'), storedAt: Date.parse(time) };
    } catch (error) {
      if (error instanceof JetStreamRefused && error.errorCode === notFound.message) return undefined;
      throw error;
    }
  }

  /** Asks one replica, by chance, which may be behind. */
  async function getOfReplica(stream: string, which: object): Promise<StoredMessage | undefined> {
    const answer = await requests.ask(`$JS.API.DIRECT.GET.${stream}`, Buffer.from(JSON.stringify(which)));
    const sequence = Number(answer.headers?.get('Nats-Sequence'));
    if (!(sequence > 0)) return undefined;
    return { sequence, subject: answer.headers?.get('Nats-Subject') ?? '', data: answer.data };
  }

  const getAnywhere = (stream: string, which: object) =>
    askAnywhere(
      () => getOfReplica(stream, which),
      () => get(stream, which),
    );

  return {
    /** Returns the sequence of the message once it is stored. */
    async publish(subject: string, data: Uint8Array, fence: MsgHdrs): Promise<number> {
      return (answerOf(await requests.request(subject, data, fence)) as { seq: number }).seq;
    },
    /** The answer to a message that must be refused. */
    async refusalOf(subject: string, fence: MsgHdrs): Promise<unknown> {
      try {
        return answerOf(await requests.ask(subject, new Uint8Array(), fence));
      } catch (error) {
        return error;
      }
    },
    streamInfo: async (stream: string) => (await call(`STREAM.INFO.${stream}`)) as StreamInfo,
    createStream: (stream: string, config: object) => call(`STREAM.CREATE.${stream}`, { name: stream, ...config }),
    updateStream: (stream: string, config: object) => call(`STREAM.UPDATE.${stream}`, config),
    /** `leader`: name of the server that will serve it. Without a cluster there is none. */
    createConsumer: async (stream: string, consumer: string, config: object) =>
      (await call(`CONSUMER.CREATE.${stream}.${consumer}`, { stream_name: stream, config: { name: consumer, ...config } })) as {
        readonly cluster?: { readonly leader?: string };
      },
    deleteConsumer: (stream: string, consumer: string) => call(`CONSUMER.DELETE.${stream}.${consumer}`),
    /** Undefined also when the replica does not have it yet. */
    messageAnywhere: (stream: string, sequence: number) => getAnywhere(stream, { seq: sequence }),
    /** The first message on the subject from this sequence on. Undefined also when the replica does not have it yet. */
    nextMessageAnywhere: (stream: string, subject: string, sequence: number) =>
      getAnywhere(stream, { seq: sequence, next_by_subj: subject }),
    /** Messages never change, so any replica may answer. If it does not have this one yet, the leader is asked. */
    messageAt: async (stream: string, sequence: number) =>
      (await getAnywhere(stream, { seq: sequence })) ?? (await get(stream, { seq: sequence })),
    /** To compare them. */
    messageOfReplica: (stream: string, sequence: number) => getOfReplica(stream, { seq: sequence }),
    messageOfLeader: (stream: string, sequence: number) => get(stream, { seq: sequence }),
    /** The first message on the subject from this sequence on. */
    nextMessage: (stream: string, subject: string, sequence: number) => get(stream, { seq: sequence, next_by_subj: subject }),
    /** The last one on the subject, or one before it. */
    lastMessageOn: (stream: string, subject: string) => getAnywhere(stream, { last_by_subj: subject }),
    /** The last of all. To ask for a pattern of subjects instead would walk all users, and hold up appends. */
    lastMessage: (stream: string) => get(stream, { last_by_subj: '>' }),
  };
}

/** The answer as JSON. @throws {JetStreamRefused} */
function answerOf(message: Msg): unknown {
  const answer = JSON.parse(Buffer.from(message.data).toString()) as { error?: { err_code?: number; description?: string } };
  if (answer.error) throw new JetStreamRefused(answer.error.err_code ?? 0, answer.error.description ?? 'no reason given');
  return answer;
}

/** For look-ups: a failed one changed nothing. @throws {LogUnavailable} */
export async function asked<T>(lookUp: Promise<T>): Promise<T> {
  try {
    return await lookUp;
  } catch (error) {
    throw unavailable(error);
  }
}

/** As an error of the port. */
export function unavailable(error: unknown): unknown {
  if (!(error instanceof NatsRequestFailed || error instanceof JetStreamRefused)) return error;
  return new LogUnavailable(`JetStream cannot be asked: ${error.message}`, { cause: error });
}
