import { RetentionPolicy, StorageType, connect, type JetStreamClient, type NatsConnection } from 'nats';
import type { Membership } from '../src/actors/cluster/members.ts';
import type { CommandClient } from '../src/actors/command-client.ts';
import type { EventLog } from '../src/events/event-log.ts';
import type { UserId } from '../src/events/ids.ts';
import { eventTypes } from '../src/network/events.ts';
import type { PostId } from '../src/network/model/values/post-id.ts';
import type { Transport } from '../src/transport/transport.ts';
import { built } from './built.ts';
import { serveCalls } from './calls.ts';
import type { Work } from './measure/sides.ts';
import { percentilesOf } from './percentiles.ts';

// Sends commands to a cluster as a gateway does. As a baseline, it performs the equivalent raw NATS operations from the same process.

interface Connected {
  readonly log: EventLog & { close(): Promise<void> };
  readonly transport: Transport;
  readonly membership: Membership;
  readonly commands: CommandClient;
  readonly bare: NatsConnection;
  readonly bareJetStream: JetStreamClient;
  readonly users: UserId[];
  readonly newPostId: () => PostId;
}

interface RoundTrips extends Work {
  readonly medianMs: number;
}

let connected: Connected | undefined;
const connection = (): Connected => {
  if (connected === undefined) throw new Error('connect first');
  return connected;
};

const text = 'a post of a length that posts have, on the whole, give or take a few words: this is it';
const baselineStream = 'BASELINE';
/** The last sequence of each baseline subject, for optimistic concurrency. */
const baselineSequences = new Map<string, number>();

async function baselinePublish(subject: string, bytes: Uint8Array): Promise<void> {
  const options = { expect: { lastSubjectSequence: baselineSequences.get(subject) ?? 0 }, timeout: 10_000 };
  const { seq } = await connection().bareJetStream.publish(subject, bytes, options);
  baselineSequences.set(subject, seq);
}

const workSince = (startedAt: number, operations: number): Work => ({ operations, seconds: (performance.now() - startedAt) / 1_000 });

async function runConcurrently(count: number, limit: number, work: (index: number) => Promise<void>): Promise<Work> {
  let next = 0;
  const startedAt = performance.now();
  await Promise.all(
    Array.from({ length: limit }, async () => {
      while (next < count) await work(next++);
    }),
  );
  return workSince(startedAt, count);
}

async function post(user: number): Promise<string> {
  const { commands, users, newPostId } = connection();
  const { reply: answer } = await commands.send(users[user % users.length]!, { type: 'CreatePost', postId: newPostId(), text });
  return answer.outcome;
}

const handlers = {
  async connect({ servers, space, replicas }: { servers: readonly string[]; space: string; replicas: number }): Promise<void> {
    const [{ systemClock: clock }, { systemRandom: random }, { silentLogger: logger }] = [
      await built('dist/platform/clock.js'),
      await built('dist/platform/random.js'),
      await built('dist/platform/logger.js'),
    ];
    const { newPostId } = await built('dist/network/model/values/post-id.js');
    const { openJetStreamLog } = await built('dist/events/jetstream/log.js');
    const { connectNats } = await built('dist/transport/nats-transport.js');
    const { startMembership } = await built('dist/actors/cluster/membership.js');
    const { createCommandClient } = await built('dist/actors/command-client.js');
    const { decider } = await built('dist/network/commands.js');
    const { newestGeneration } = await built('dist/events/codec.js');
    const { newestFormat } = await built('dist/actors/messages.js');
    const ports = { clock, random, logger, space };
    const log = await openJetStreamLog({ eventTypes, ...ports, servers, replicas, name: 'bench log' });
    const transport = await connectNats({ ...ports, servers, name: 'bench' });
    const membership = await startMembership({
      ...ports,
      transport,
      node: { id: `bench${process.pid}`, roles: ['gateway'], startedAt: clock.now() },
      understands: { events: newestGeneration(eventTypes), messages: newestFormat(decider.formats) },
      getActorStats: () => ({ activeActors: 0, commandsCompleted: 0 }),
    });
    // Capturing a stack trace for each request would cost more than the request.
    const bare = await connect({ servers: [...servers], noAsyncTraces: true });
    const manager = await bare.jetstreamManager();
    await manager.streams.add({
      name: baselineStream,
      subjects: ['baseline.>'],
      num_replicas: replicas,
      storage: StorageType.File,
      retention: RetentionPolicy.Limits,
    });
    connected = {
      log,
      transport,
      membership,
      commands: createCommandClient({ decider, ...ports, transport, membership }),
      bare,
      bareJetStream: bare.jetstream(),
      users: [],
      // Imported once: an import for each post would cost more than the post.
      newPostId: () => newPostId(clock, random),
    };
  },

  async register({ count }: { count: number }): Promise<void> {
    const { commands, log, users } = connection();
    const { parseAccountKey, userIdOf } = await built('dist/events/ids.js');
    await runConcurrently(count, 64, async (index) => {
      const handle = parseAccountKey(`bench_${index}`)!;
      const userId = userIdOf(handle, log.namespace);
      const { reply: answer } = await commands.send(userId, { type: 'RegisterUser', handle, name: handle, passwordHash: '!' });
      if (answer.outcome !== 'accepted') throw new Error(`register: ${answer.outcome}`);
      users[index] = userId;
    });
  },

  /** Sends commands, with at most one in flight per user. */
  commands: async ({ count, limit }: { count: number; limit: number }): Promise<Work> =>
    runConcurrently(count, limit, async (index) => {
      const outcome = await post(index);
      if (outcome !== 'accepted') throw new Error(`a command was ${outcome}`);
    }),

  /** Publishes with expected sequences and commit-sized messages. */
  async publishes({ count, limit, subjects }: { count: number; limit: number; subjects: number }): Promise<Work> {
    const bytes = new Uint8Array(await commitBytes());
    return runConcurrently(count, limit, (index) => baselinePublish(`baseline.${index % subjects}`, bytes));
  },

  /** The median latency of sequential commands, in milliseconds. */
  async roundTrip({ count }: { count: number }): Promise<RoundTrips> {
    return medianOf(count, async (index) => {
      if ((await post(index)) !== 'accepted') throw new Error('a command failed');
    });
  },

  /** The median latency of an echo request followed by a publish, in milliseconds. */
  async bareRoundTrip({ count, subject }: { count: number; subject: string }): Promise<RoundTrips> {
    const bytes = new Uint8Array(await commitBytes());
    return medianOf(count, async (index) => {
      await connection().bare.request(subject, bytes, { timeout: 5_000 });
      await baselinePublish(`baseline.${index % 100}`, bytes);
    });
  },

  /** Reads the whole log with a raw consumer and the log's batch size. */
  async bareRead({ stream }: { stream: string }): Promise<Work> {
    const { bare, bareJetStream } = connection();
    const { messages } = (await (await bare.jetstreamManager()).streams.info(stream)).state;
    const startedAt = performance.now();
    const consumer = await bareJetStream.consumers.get(stream);
    let read = 0;
    for await (const message of await consumer.consume({ max_messages: 1_024 })) {
      read += message.data.length > 0 ? 1 : 0;
      if (read >= messages) break;
    }
    return workSince(startedAt, read);
  },

  /** Reads the whole log with a subscription, including decoding and validation. */
  async logRead(): Promise<Work> {
    const { log } = connection();
    const { position } = (await log.tail())!;
    const finished = new AbortController();
    const startedAt = performance.now();
    let read = 0;
    for await (const batch of log.subscribe('start', finished.signal)) {
      read += batch.length;
      if (batch.at(-1)!.commit >= position.commit) finished.abort();
    }
    return workSince(startedAt, read);
  },

  /** Open loop: sends commands at a fixed rate, regardless of latency. */
  async steady({ perSecond, forMs }: { perSecond: number; forMs: number }) {
    const latencies: number[] = [];
    const outcomes: Record<string, number> = {};
    const startedAt = performance.now();
    const sent: Promise<void>[] = [];
    const count = Math.round((perSecond * forMs) / 1_000);
    for (let index = 0; index < count; index++) {
      const dueAt = startedAt + (index * 1_000) / perSecond;
      while (performance.now() < dueAt) await new Promise((resolve) => void setTimeout(resolve, 1));
      sent.push(
        post(index).then((outcome) => {
          latencies.push(performance.now() - dueAt);
          outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
        }),
      );
    }
    await Promise.all(sent);
    return { outcomes, latencyMs: percentilesOf(latencies) };
  },

  /** The number of serving actor nodes that this client sees. */
  async actorNodes(): Promise<number> {
    return connection()
      .membership.members()
      .filter(({ roles, phase, shards }) => roles.includes('actors') && phase === 'serving' && shards.length > 0).length;
  },
};
export type ClusterClientCalls = typeof handlers;

/** The encoded size of the last commit. */
async function commitBytes(): Promise<number> {
  const { log } = connection();
  const { encodeCommit } = await built('dist/events/codec.js');
  const last = await log.commitAt((await log.tail())!.position);
  return encodeCommit(last!, eventTypes).length;
}

async function medianOf(count: number, work: (index: number) => Promise<void>): Promise<RoundTrips> {
  const firstAt = performance.now();
  const durations: number[] = [];
  for (let index = 0; index < count; index++) {
    const startedAt = performance.now();
    await work(index);
    durations.push(performance.now() - startedAt);
  }
  return { ...workSince(firstAt, count), medianMs: percentilesOf(durations).p50 };
}

serveCalls(handlers, async () => {
  await connected?.membership.stop();
  await connected?.transport.close();
  await connected?.log.close();
  await connected?.bare.close();
});
