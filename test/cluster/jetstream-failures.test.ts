import type { ConsumerInfo } from 'nats';
import { expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import {
  AppendOutcomeUnknown,
  LogUnavailable,
  WrongExpectedVersion,
  type EventLog,
  type ExpectedVersion,
  type NewCommit,
  type RecordedCommit,
  type StreamHead,
} from '../../src/events/event-log.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import type { StreamName } from '../../src/events/ids.ts';
import { createJetStreamApi } from '../../src/events/jetstream/api.ts';
import { createConsumerReport } from '../../src/events/jetstream/delivery/consumer-report.ts';
import { deliver } from '../../src/events/jetstream/delivery/deliver.ts';
import { subjectOf } from '../../src/events/jetstream/message.ts';
import { openJetStreamLog } from '../../src/events/jetstream/log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { openNatsConnection } from '../../src/platform/nats/nats-connection.ts';
import { createNatsRequests } from '../../src/platform/nats/nats-requests.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { startNatsCluster, type NatsCluster } from '../support/nats-cluster.ts';
import { startNatsServer, type NatsServer } from '../support/nats-server.ts';
import { eventually } from '../support/wait-for.ts';
import { eventTypes } from '../../src/network/events.ts';
import { expectTiming } from '../support/timing.ts';

const ports = { name: 'test', clock: systemClock, random: systemRandom, logger: silentLogger };
const report = createConsumerReport(silentLogger);
const natsStream = 'STARLING_test';
const streamOf = (number: number) => `process-${number}` as StreamName;
const postId = '01928374-1234-7abc-8def-0123456789ab' as PostId;
const commitOf = (text: string): NewCommit => ({ events: [{ type: 'PostCreated', postId, text }], time: 1 });
const textOf = ({ events: [event] }: RecordedCommit) => (event.type === 'PostCreated' ? event.text : '');

async function open(servers: readonly string[], replicas: number): Promise<EventLog> {
  const log = await openJetStreamLog({ eventTypes, ...ports, servers, space: 'test', replicas });
  onTestFinished(() => log.close());
  return log;
}

async function cluster(options?: { cuttable: boolean }): Promise<NatsCluster> {
  const started = await startNatsCluster(3, options);
  onTestFinished(() => started.remove());
  return started;
}

async function server(): Promise<NatsServer> {
  const started = await startNatsServer({ jetStream: true });
  onTestFinished(() => started.remove());
  return started;
}

/** Collects all commits from the start of the log until the test ends. */
function collectCommits(log: EventLog): RecordedCommit[] {
  const seen: RecordedCommit[] = [];
  const controller = new AbortController();
  onTestFinished(() => controller.abort());
  const run = async () => {
    for await (const batch of log.subscribe('start', controller.signal)) seen.push(...batch);
  };
  void run();
  return seen;
}

interface Outcomes {
  readonly acknowledged: Map<string, StreamHead>;
  /** The texts that the log reported as definitely not written. */
  readonly refused: Set<string>;
}

/** Appends `<stream> <number> <attempt>` for each number. Like an actor, it rereads the stream's head after any failure. */
async function write(log: EventLog, stream: StreamName, count: number, { acknowledged, refused }: Outcomes): Promise<void> {
  const end = () => eventually(() => log.head(stream), 'the log is back', 60_000, 50);
  let head: ExpectedVersion = 'no-stream';
  for (let [n, attempts] = [0, 0]; n < count; attempts += 1) {
    const text = `${stream} ${n} ${attempts}`;
    try {
      head = await log.append(stream, head, commitOf(text));
      acknowledged.set(text, head);
      n += 1;
    } catch (error) {
      if (!(error instanceof AppendOutcomeUnknown)) refused.add(text);
      expect([AppendOutcomeUnknown, LogUnavailable, WrongExpectedVersion]).toContain((error as Error).constructor);
      head = await end();
      const { position } = head === 'no-stream' ? {} : head;
      const last = position && (await eventually(() => log.commitAt(position), 'the commit', 60_000, 50));
      if (last && textOf(last).startsWith(`${stream} ${n} `)) n += 1;
    }
  }
}

/** Writes `each` commits to each of `streams` streams concurrently, and injects a fault twice along the way. */
async function writeWithFaults(
  log: EventLog,
  streams: number,
  each: number,
  injectFault: (outcomes: Outcomes) => Promise<void>,
): Promise<Outcomes> {
  const outcomes: Outcomes = { acknowledged: new Map(), refused: new Set() };
  const writing = Promise.all(Array.from({ length: streams }, (_, n) => write(log, streamOf(n), each, outcomes)));
  for (const share of [0.2, 0.6]) {
    await eventually(() => outcomes.acknowledged.size > streams * each * share, 'some are acknowledged', 60_000);
    await injectFault(outcomes);
  }
  await writing;
  return outcomes;
}

/**
 * Checks that each stream has every number once and in order, that acknowledged commits are at their positions, and that rejected commits
 * are absent.
 */
function expectIntact(seen: readonly RecordedCommit[], streams: number, each: number, { acknowledged, refused }: Outcomes): void {
  expect(seen.map(({ commit }) => commit)).toEqual(Array.from({ length: seen.length }, (_, at) => at + 1));
  for (let stream = 0; stream < streams; stream += 1) {
    const own = seen.filter((commit) => commit.stream === streamOf(stream));
    expect(own.map((commit) => Number(textOf(commit).split(' ')[1]))).toEqual(Array.from({ length: each }, (_, n) => n));
    expect(own.map(({ firstVersion }) => firstVersion)).toEqual(Array.from({ length: each }, (_, n) => n));
  }
  const places = new Map(seen.map((commit) => [textOf(commit), commit.commit]));
  for (const [text, { position }] of acknowledged) expect(places.get(text)).toBe(position.commit);
  for (const text of refused) expect(places.has(text)).toBe(false);
}

it('loses no acknowledged commit when the leader is killed repeatedly', async () => {
  const nats = await cluster();
  const log = await open(nats.urls, 3);
  const seen = collectCommits(log);
  const [streams, each] = [16, 120];
  const outcomes = await writeWithFaults(log, streams, each, async ({ acknowledged }) => {
    const leader = nats.servers[await nats.leaderOf(natsStream)] as NatsServer;
    await leader.kill();
    const before = acknowledged.size;
    await eventually(() => acknowledged.size > before + streams, 'appends resume', 60_000);
    await leader.restart();
  });
  await eventually(() => seen.length >= streams * each, 'the subscriber has all', 30_000);
  expectIntact(seen, streams, each, outcomes);
});

it('never returns a stale head from a partitioned leader', async () => {
  const nats = await cluster({ cuttable: true });
  const setUp = await open(nats.urls, 3);
  const first = await setUp.append(streamOf(1), 'no-stream', commitOf('first'));
  const old = await nats.leaderOf(natsStream);
  const before = await open([nats.urls[old] ?? ''], 3);
  const after = await open([nats.urls[(old + 1) % 3] ?? ''], 3);
  expect(await before.head(streamOf(1))).toEqual(first);

  nats.isolate(old);
  let second: StreamHead | undefined;
  const heads: ExpectedVersion[] = [];
  let stop = false;
  const pollHead = async () => {
    while (!stop) {
      // A read that starts after the second append was acknowledged must include that append.
      const known = second;
      const head = await before.head(streamOf(1)).catch((error: unknown) => {
        expect(error).toBeInstanceOf(LogUnavailable);
        return undefined;
      });
      if (head !== undefined && known !== undefined) heads.push(head);
      await new Promise(setImmediate);
    }
  };
  const polling = pollHead();
  second = await eventually(() => after.append(streamOf(1), first, commitOf('second')), 'the others have a leader', 30_000, 50);
  await expect(before.head(streamOf(1))).rejects.toThrow(LogUnavailable);
  expect(await after.head(streamOf(1))).toEqual(second);
  nats.heal();
  await eventually(async () => (await before.head(streamOf(1))) !== 'no-stream', 'the one that was cut off is back', 30_000, 50);
  expect(await before.head(streamOf(1))).toEqual(second);
  stop = true;
  await polling;
  for (const head of heads) expect(head).toEqual(second);
});

it('reads streams and heads while one of three servers is frozen', async () => {
  const nats = await cluster();
  const log = await open(nats.urls.slice(0, 1), 3);
  let head: ExpectedVersion = 'no-stream';
  for (let n = 0; n < 60; n += 1) head = await log.append(streamOf(1), head, commitOf(`${n}`));
  const leader = await nats.leaderOf(natsStream);
  await nats.readByAll(natsStream);
  // Freeze a server that is neither the leader nor the one that the log is connected to. It still gets its share of the reads.
  nats.servers[leader === 2 ? 1 : 2]?.pause();
  const startedAt = performance.now();
  const texts: string[] = [];
  for await (const batch of log.read(streamOf(1))) texts.push(...batch.map(textOf));
  expect(texts).toEqual(Array.from({ length: 60 }, (_, n) => `${n}`));
  expectTiming(performance.now() - startedAt).toBeLessThan(5_000);
  for (let n = 0; n < 5; n += 1) expect(await eventually(() => log.head(streamOf(1)), 'an answer', 20_000)).toEqual(head);
});

it('skips the leader check when a stale head is allowed', async () => {
  const nats = await cluster();
  const log = await open(nats.urls, 3);
  const head = await log.append(streamOf(1), 'no-stream', commitOf('first'));
  const watching = await nats.client();
  let leaderChecks = 0;
  watching.subscribe(`$JS.API.STREAM.INFO.${natsStream}`, { callback: () => void (leaderChecks += 1) });
  await watching.flush();
  expect(await log.head(streamOf(1), { allowStale: true })).toEqual(head);
  expect(await log.head(streamOf(2), { allowStale: true })).toBe('no-stream');
  expect(leaderChecks).toBe(0);
  expect(await log.head(streamOf(1))).toEqual(head);
  await eventually(() => leaderChecks > 0, 'the leader check was requested');
});

it('resumes appends, subscriptions and reads after a server restart', async () => {
  const nats = await server();
  const log = await open([nats.url], 1);
  const seen = collectCommits(log);
  const [streams, each] = [8, 200];
  const outcomes = await writeWithFaults(log, streams, each, async () => {
    await nats.stop();
    await nats.restart();
  });
  await eventually(() => seen.length >= streams * each, 'the subscriber has all');
  expectIntact(seen, streams, each, outcomes);
});

it('fails in-flight appends immediately on a disconnect, and rejects operations while disconnected', async () => {
  const nats = await server();
  const log = await open([nats.url], 1);
  await log.append(streamOf(1), 'no-stream', commitOf('first'));
  nats.pause();
  const hanging = expect(log.append(streamOf(2), 'no-stream', commitOf('x'))).rejects.toBeInstanceOf(AppendOutcomeUnknown);
  await nats.kill();
  await hanging;
  await eventually(
    () => log.append(streamOf(3), 'no-stream', commitOf('x')).catch((error: unknown) => error instanceof LogUnavailable),
    'no',
  );
  await expect(log.head(streamOf(1))).rejects.toThrow(LogUnavailable);
});

it('recreates a deleted or stalled consumer, and delivers every commit once', async () => {
  const nats = await cluster();
  // Connect to the first server, so that another one can be frozen.
  const log = await open(nats.urls.slice(0, 1), 3);
  const seen = collectCommits(log);
  const manager = await (await nats.client()).jetstreamManager();
  let appended = 0;
  const append = async () => {
    appended += 1;
    // After an unknown outcome, a version conflict on the retry shows that the append succeeded.
    const wasWritten = (error: unknown) => error instanceof WrongExpectedVersion || Promise.reject(error);
    await eventually(() => log.append(streamOf(appended), 'no-stream', commitOf(`${appended}`)).catch(wasWritten), 'appended', 20_000);
  };
  await append();
  await eventually(() => seen.length === 1, 'the first is seen');

  const deleted = new Set<string>();
  const hostOf = (consumer: ConsumerInfo) => Number(consumer.cluster?.leader?.slice(1));
  let current: ConsumerInfo;
  do {
    current = await eventually(
      async () => {
        const found = (await manager.consumers.list(natsStream).next())[0];
        return found?.cluster?.leader !== undefined && !deleted.has(found.name) && found;
      },
      'a new consumer',
      20_000,
    );
    if (deleted.size > 0 && hostOf(current) !== 0) break;
    // The log may have replaced the consumer since it was listed. The next iteration then deletes the new one.
    const falseIfGone = (error: unknown) => (String(error).includes('consumer not found') ? false : Promise.reject(error));
    if (await manager.consumers.delete(natsStream, current.name).catch(falseIfGone)) deleted.add(current.name);
    await append();
    await eventually(() => seen.length === appended, 'the new commit is received', 20_000);
  } while (deleted.size < 50);

  // Freeze the server that hosts the consumer. The only symptom is that heartbeats stop.
  const host = nats.servers[hostOf(current)] as NatsServer;
  host.pause();
  onTestFinished(() => host.resume());
  await append();
  await eventually(() => seen.length === appended, 'the next is seen', 30_000);
  host.resume();
  await append();
  await eventually(() => seen.length === appended, 'the last is seen', 30_000);
  expect(seen.map(({ commit }) => commit)).toEqual(Array.from({ length: appended }, (_, at) => at + 1));
});

it("delivers nothing twice when the consumer's replica lags", async () => {
  const nats = await server();
  const log = await open([nats.url], 1);
  const append = (number: number) => log.append(streamOf(number), 'no-stream', commitOf(`${number}`));
  for (const number of [1, 2, 3]) await append(number);
  const connection = await openNatsConnection({ servers: [nats.url], name: 'test', random: systemRandom });
  onTestFinished(() => connection.close());
  const requests = createNatsRequests(connection, { clock: systemClock, timeoutMs: 3_000, resendMs: 1_000 });
  onTestFinished(() => requests.close());
  const controller = new AbortController();
  onTestFinished(() => controller.abort());
  const seen: number[] = [];
  const run = async () => {
    // A server that does not have message 8 yet starts with the next message that arrives, like a lagging replica.
    const deliveries = { ...ports, report, connection, requests, api: createJetStreamApi(requests, systemClock), stream: natsStream };
    for await (const batch of deliver(deliveries, { from: 8, signal: controller.signal, timeoutMs: Infinity })) {
      seen.push(...batch.map(({ sequence }) => sequence));
    }
  };
  const following = run();
  const manager = await connection.jetstreamManager();
  await eventually(async () => (await manager.consumers.list(natsStream).next()).length > 0, 'there is a consumer');
  for (const number of [4, 5, 6, 7, 8, 9]) await append(number);
  await eventually(() => seen.length === 3, 'the last three are seen');
  expect(seen).toEqual([8, 9, 10]);
  controller.abort();
  await following;
});

it('delivers every message once, both while consumer creation is stalled and afterward', async () => {
  const nats = await server();
  const log = await open([nats.url], 1);
  const append = (number: number) => log.append(streamOf(number), 'no-stream', commitOf(`${number}`));
  const connection = await openNatsConnection({ servers: [nats.url], name: 'test', random: systemRandom });
  onTestFinished(() => connection.close());
  const requests = createNatsRequests(connection, { clock: systemClock, timeoutMs: 3_000, resendMs: 1_000 });
  onTestFinished(() => requests.close());
  const controller = new AbortController();
  onTestFinished(() => controller.abort());
  const api = createJetStreamApi(requests, systemClock);
  let agree = () => {};
  const agreed = new Promise<void>((resolve) => (agree = resolve));
  const createConsumer: typeof api.createConsumer = async (...what) => agreed.then(() => api.createConsumer(...what));
  const seen: number[] = [];
  const run = async () => {
    const deliveries = { ...ports, report, connection, requests, api: { ...api, createConsumer }, stream: natsStream };
    for await (const batch of deliver(deliveries, { from: 1, signal: controller.signal, timeoutMs: Infinity })) {
      seen.push(...batch.map(({ sequence }) => sequence));
    }
  };
  const following = run();
  for (const number of [1, 2, 3]) await append(number);
  await eventually(() => seen.length === 4, 'the existing messages are received without a consumer');
  agree();
  const manager = await connection.jetstreamManager();
  await eventually(async () => (await manager.consumers.list(natsStream).next()).length > 0, 'there is a consumer');
  for (const number of [4, 5, 6]) await append(number);
  await eventually(() => seen.length === 7, 'the rest is seen');
  expect(seen).toEqual([1, 2, 3, 4, 5, 6, 7]);
  controller.abort();
  await following;
});

it('reads a stream while consumer creation is stalled', async () => {
  const nats = await server();
  const log = await open([nats.url], 1);
  const [own, other] = [streamOf(1), streamOf(2)];
  let [end, otherEnd] = [await log.append(own, 'no-stream', commitOf('1')), await log.append(other, 'no-stream', commitOf('2'))];
  for (const text of ['3', '5', '7']) {
    end = await log.append(own, end, commitOf(text));
    otherEnd = await log.append(other, otherEnd, commitOf(String(Number(text) + 1)));
  }
  const connection = await openNatsConnection({ servers: [nats.url], name: 'test', random: systemRandom });
  onTestFinished(() => connection.close());
  const requests = createNatsRequests(connection, { clock: systemClock, timeoutMs: 3_000, resendMs: 1_000 });
  onTestFinished(() => requests.close());
  const controller = new AbortController();
  const api = { ...createJetStreamApi(requests, systemClock), createConsumer: () => new Promise<never>(() => {}) };
  const deliveries = { ...ports, report, connection, requests, api, stream: natsStream };
  const seen: number[] = [];
  for await (const batch of deliver(deliveries, {
    from: 1,
    subject: subjectOf('test', own),
    signal: controller.signal,
    timeoutMs: 5_000,
  })) {
    seen.push(...batch.map(({ sequence }) => sequence));
    if (seen.length === 4) controller.abort();
  }
  expect(seen).toEqual([2, 4, 6, 8]);
});
