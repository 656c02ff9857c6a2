import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { systemClock, type Clock } from '../../src/platform/clock.ts';
import { openEventStoreDbLog } from '../../src/events/eventstoredb/log.ts';
import {
  AppendOutcomeUnknown,
  LogCorrupt,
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
import type { Position } from '../../src/events/position.ts';
import { limits } from '../../src/config/limits.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { startCuttableProxy } from '../support/cuttable-proxy.ts';
import { refusals } from '../support/esdb-protocol-double/messages.ts';
import { startEsdbDouble, type AppendFault, type EsdbDouble } from '../support/esdb-protocol-double/server.ts';
import { watchLeaks } from '../support/leaks.ts';
import { createManualClock } from '../support/manual-clock.ts';
import { eventually } from '../support/wait-for.ts';
import { responseTimeoutMs, concurrentAppendsMax, idleMs } from '../../src/events/eventstoredb/client.ts';
import { backoffMsMin } from '../../src/events/eventstoredb/subscription.ts';
import { eventTypes } from '../../src/network/events.ts';
import { expectTiming } from '../support/timing.ts';

const stream = 'user-0a0a0a0a-0000-5000-8000-00000000000a' as StreamName;
const other = 'user-0b0b0b0b-0000-5000-8000-00000000000b' as StreamName;

let double: EsdbDouble;
let controller: AbortController;
let opened: EventLog[];
let doubles: EsdbDouble[];

beforeEach(async () => {
  opened = [];
  doubles = [];
  controller = new AbortController();
  double = await start();
});
afterEach(async () => {
  controller.abort();
  await Promise.all(opened.map((log) => log.close()));
  await Promise.all(doubles.map((each) => each.close()));
});

async function start(...store: Parameters<typeof startEsdbDouble>): Promise<EsdbDouble> {
  const started = await startEsdbDouble(...store);
  doubles.push(started);
  return started;
}

async function open(options: { url?: string; space?: string; clock?: Clock } = {}): Promise<EventLog> {
  const { url = double.url, space = 'starling', clock = systemClock } = options;
  const log = await openEventStoreDbLog({ eventTypes, url, space, clock, random: systemRandom, logger: silentLogger });
  opened.push(log);
  return log;
}

describe('an append to EventStoreDB', () => {
  it.each<[AppendFault, 'there' | 'not there']>([
    ['unanswered', 'there'],
    ['lost', 'not there'],
  ])('that is %s times out with an unknown outcome, and later appends continue from the actual head', async (fault, found) => {
    const clock = createManualClock();
    const log = await open({ clock });
    double.appendFaults.push(fault);
    const taken = double.calls.appends + 1;
    const append = log.append(stream, 'no-stream', commitOf(2));
    const outcome = expect(append).rejects.toThrow(AppendOutcomeUnknown);
    await eventually(() => double.calls.appends === taken && double.appendFaults.length === 0, 'the server has received the append');
    await clock.advance(responseTimeoutMs);
    await outcome;
    const head = await log.head(stream);
    expect(head).toEqual(found === 'there' ? expect.objectContaining({ version: 1 }) : 'no-stream');
    await log.append(stream, head, commitOf(1));
    expect(versionsOf(await readAll(log))).toEqual(found === 'there' ? [0, 1, 2] : [0]);
  });

  it('reports a conflict only once reads show its cause, so that a retry can succeed', async () => {
    const [winner, loser] = [await open(), await open()];
    let finishReplication = () => {};
    double.replicate = () => new Promise<void>((resolve) => (finishReplication = resolve));
    onTestFinished(() => finishReplication());
    const won = winner.append(stream, 'no-stream', commitOf(2));
    await eventually(() => double.store.streams.has(`starling.${stream}`), 'the server has written the append');
    expect(await loser.head(stream)).toBe('no-stream');
    const { reads } = double.calls;
    const lost = loser.append(stream, 'no-stream', commitOf(1)).catch(async (error: unknown) => [error, await loser.head(stream)]);
    await eventually(() => double.calls.reads > reads, 'the loser has read the unchanged stream');
    finishReplication();
    expect(await lost).toEqual([expect.any(WrongExpectedVersion), await won]);
  });

  it('succeeds beside more subscriptions and reads than one connection allows', async () => {
    const log = await open();
    const subscriptions = Array.from({ length: 150 }, () => subscribe(log));
    await eventually(() => double.calls.subscriptions === subscriptions.length, 'the server has every subscription');
    const head = await log.append(stream, 'no-stream', commitOf(1));
    expect(await Promise.all(Array.from({ length: 700 }, () => log.head(stream)))).toEqual(Array(700).fill(head));
    await eventually(() => subscriptions.every(({ seen }) => seen.length === 1), 'every subscription has the commit');
  });

  it('that is still queued when the server times out fails without being written', async () => {
    const clock = createManualClock();
    const log = await open({ clock });
    const before = double.calls.appends;
    double.always = 'lost';
    const outcomes = Array.from({ length: concurrentAppendsMax + 20 }, (_, n) =>
      log.append(`user-${n}` as StreamName, 'no-stream', commitOf(1)).catch((error: { code: string }) => error.code),
    );
    await eventually(() => double.calls.appends === before + concurrentAppendsMax, 'the server has all that were sent');
    await clock.advance(responseTimeoutMs);
    const codes = await Promise.all(outcomes);
    expect(codes.filter((code) => code === 'APPEND_OUTCOME_UNKNOWN')).toHaveLength(concurrentAppendsMax);
    expect(codes.filter((code) => code === 'LOG_UNAVAILABLE')).toHaveLength(20);
    expect(double.calls.appends).toBe(before + concurrentAppendsMax);
    double.always = undefined;
  });

  it("goes to the new leader within seconds after the old leader's machine becomes unreachable", async () => {
    const next = await start(double.store);
    const wire = await startCuttableProxy({ host: '127.0.0.1', port: double.port });
    onTestFinished(() => wire.close());
    double.leader = next.leader = { host: '127.0.0.1', port: wire.port };
    const log = await open({ url: `esdb://127.0.0.1:${wire.port},127.0.0.1:${next.port}?tls=false` });
    let head: ExpectedVersion = await log.append(stream, 'no-stream', commitOf(1));
    wire.cut('both');
    next.leader = { host: '127.0.0.1', port: next.port };
    const vanishedAt = systemClock.monotonicMs();
    await eventually(
      async () => {
        head = await log.head(stream);
        head = await log.append(stream, head, commitOf(1));
        return true;
      },
      'the new leader accepts an append',
      40_000,
      100,
    );
    expect(head).toMatchObject({ version: 1 });
    expectTiming(systemClock.monotonicMs() - vanishedAt).toBeLessThan(12_000);
  });

  it('that completes late has no effect if a later append was written first', async () => {
    const clock = createManualClock();
    const log = await open({ clock });
    double.appendFaults.push('late');
    const outcome = expect(log.append(stream, 'no-stream', commitOf(1))).rejects.toThrow(AppendOutcomeUnknown);
    await eventually(() => double.appendFaults.length === 0, 'the server has received the append');
    await clock.advance(responseTimeoutMs);
    await outcome;
    const head = await log.append(stream, 'no-stream', commitOf(3));
    double.release();
    await log.append(other, 'no-stream', commitOf(1));
    expect(await log.head(stream)).toEqual(head);
    expect(await readAll(log)).toHaveLength(1);
  });

  it('times out if no leader can be found', async () => {
    const clock = createManualClock();
    const log = await open({ clock, url: `esdb://127.0.0.1:${double.port},127.0.0.1:${double.port}?tls=false` });
    await log.append(stream, 'no-stream', commitOf(1));
    double.silentGossip = true;
    // This response makes the client look for another node.
    double.appendFaults.push(refusals.notReady());
    await expect(log.append(other, 'no-stream', commitOf(1))).rejects.toThrow(LogUnavailable);
    // The client would retry each node for over a minute.
    const asked = expect(log.append(other, 'no-stream', commitOf(1))).rejects.toThrow(AppendOutcomeUnknown);
    await clock.advance(responseTimeoutMs);
    await asked;
  });

  it.each<[string, AppendFault]>([
    ['loses its connection after it was written', 'broken-off'],
    ['times out on the server', refusals.timedOut()],
    ['is acknowledged without a position', 'no-position'],
  ])('that %s has an unknown outcome', async (_, fault) => {
    const log = await open();
    double.appendFaults.push(fault);
    await expect(log.append(stream, 'no-stream', commitOf(1))).rejects.toThrow(AppendOutcomeUnknown);
    const head = await eventually(async () => await log.head(stream), 'it can be read again');
    expect(await log.append(stream, head, commitOf(1))).toMatchObject({ version: head === 'no-stream' ? 0 : 1 });
  });

  it.each<[string, AppendFault, RegExp]>([
    ['is not the leader', refusals.notLeader('10.0.0.7', 2113), /not the leader \(the leader is 10\.0\.0\.7:2113\): list all nodes/],
    ['is read-only and has no leader', refusals.noLeader(), /read-only and has no leader: start the other nodes/],
    ['denies write access', refusals.accessDenied(), /denied access: .*allow this user to read \$all, and to read and write/],
    ['has a lower append size limit', refusals.tooLarge(1000), /appends to 1000 bytes: set its MaxAppendSize to 1048576/],
    ['has a lower event size limit', refusals.eventTooLarge(1000), /events to 1000 bytes: set its MaxAppendEventSize to 524288/],
    ['is not ready', refusals.notReady(), /not ready yet, or too busy/],
    ['is too busy', refusals.tooBusy(), /not ready yet, or too busy/],
  ])('to a server that %s is not written, and the error explains the fix', async (_, fault, advice) => {
    const log = await open();
    double.appendFaults.push(fault);
    const rejected = log.append(stream, 'no-stream', commitOf(1));
    await expect(rejected).rejects.toThrow(LogUnavailable);
    await expect(rejected).rejects.toThrow(advice);
    expect(double.store.streams.has(`starling.${stream}`)).toBe(false);
  });

  it('fails while the server is down, and succeeds after it restarts', async () => {
    const log = await open();
    const head = await log.append(stream, 'no-stream', commitOf(1));
    await double.stop();
    await expect(log.append(stream, head, commitOf(1))).rejects.toThrow(/EventStoreDB/);
    // The first append may detect the disconnect in flight. Later appends are not sent at all.
    await expect(log.append(stream, head, commitOf(1))).rejects.toThrow(/cannot be reached: check that it is running/);
    await expect(log.head(stream)).rejects.toThrow(LogUnavailable);
    await double.restart();
    const next = await eventually(() => log.append(stream, head, commitOf(1)), 'it can append again');
    expect(next.version).toBe(1);
  });

  it('follows a redirect to the leader', async () => {
    const leader = await start(double.store);
    const log = await open();
    double.refusesLeaderCalls = refusals.notLeader('127.0.0.1', leader.port);
    await expect(log.append(stream, 'no-stream', commitOf(1))).rejects.toThrow(`the leader is 127.0.0.1:${leader.port}`);
    expect(await eventually(() => log.append(stream, 'no-stream', commitOf(1)), 'the leader responds')).toMatchObject({ version: 0 });
    expect(leader.calls.appends).toBe(1);
    expect(await log.head(stream)).toMatchObject({ version: 0 });
  });

  it('finds the leader by gossip when the URL names several nodes', async () => {
    const leader = await start(double.store);
    for (const node of [double, leader]) node.leader = { host: '127.0.0.1', port: leader.port };
    double.refusesLeaderCalls = refusals.notReady();
    const log = await open({ url: `esdb://127.0.0.1:${double.port},127.0.0.1:${leader.port}?tls=false` });
    await log.append(stream, 'no-stream', commitOf(1));
    expect([double.calls.appends, leader.calls.appends]).toEqual([0, 2]);
  });

  it('never uses BatchAppend, and gives every event a unique id', async () => {
    const log = await open();
    await log.append(stream, 'no-stream', commitOf(2));
    double.offersBatchAppend = false;
    await log.append(other, 'no-stream', commitOf(2));
    expect(double.calls).toMatchObject({ appends: 3, batchAppends: 0, features: 1 });
    expect(new Set(double.store.all.map(({ id }) => id)).size).toBe(double.store.all.length);
  });

  it('is not affected by the broken connection of another log in the same process', async () => {
    const elsewhere = await start();
    const [log, broken] = [await open(), await open({ url: elsewhere.url })];
    double.appendFaults.push('late');
    elsewhere.appendFaults.push('late');
    const append = log.append(stream, 'no-stream', commitOf(1));
    const lost = expect(broken.append(stream, 'no-stream', commitOf(1))).rejects.toThrow(AppendOutcomeUnknown);
    await eventually(() => double.appendFaults.length + elsewhere.appendFaults.length === 0, 'both appends are in flight');
    await elsewhere.stop();
    await lost;
    double.release();
    expect(await append).toMatchObject({ version: 0 });
  });

  it('fails if the stream was deleted or recreated on the server', async () => {
    const log = await open();
    double.appendFaults.push('begun-anew');
    await expect(log.append(stream, 'no-stream', commitOf(1))).rejects.toThrow(LogCorrupt);
    double.appendFaults.push(refusals.deleted(`starling.${stream}`));
    await expect(log.append(other, 'no-stream', commitOf(1))).rejects.toThrow(/was deleted in EventStoreDB/);
  });
});

describe('a subscription to EventStoreDB', () => {
  it('resumes after each disconnect without gaps or duplicates', async () => {
    const log = await open();
    const { seen, following } = subscribe(log);
    let head: ExpectedVersion = 'no-stream';
    for (let round = 0; round < 6; round += 1) {
      for (let n = 0; n < 20; n += 1) head = await eventually(() => log.append(stream, head, commitOf(1 + (n % 3))), 'appended');
      await eventually(() => versionsOf(seen).at(-1) === (head as StreamHead).version, 'all commits are received', 30_000);
      if (round % 2 === 0) double.endSubscriptions();
      else await double.restart();
    }
    expect(versionsOf(seen)).toEqual(Array.from({ length: (head as StreamHead).version + 1 }, (_, version) => version));
    const read = await eventually(() => readAll(log), 'it can be read again');
    expect(seen).toEqual(read);
    controller.abort();
    await following;
  });

  it('waits for a server that is unavailable at the start', async () => {
    const log = await open();
    const head = await log.append(stream, 'no-stream', commitOf(1));
    await double.stop();
    const { seen } = subscribe(log, head.position);
    await expect(log.head(stream)).rejects.toThrow(LogUnavailable);
    await double.restart();
    await eventually(() => log.append(stream, head, commitOf(1)), 'it can append again');
    await eventually(() => seen.length === 1, 'the new commit is received');
  });

  it('is recreated if it stalls, but not if it is merely idle', async () => {
    const clock = createManualClock();
    const log = await open({ clock });
    const first = await log.append(stream, 'no-stream', commitOf(1));
    const { seen } = subscribe(log);
    await eventually(() => seen.length === 1, 'it is live');
    const subscriptions = () => double.calls.subscriptions;
    for (let n = 0; n < 3; n += 1) await triggerWatchdog(clock);
    expect(subscriptions()).toBe(1);
    double.silentSubscriptions = true;
    await log.append(stream, first, commitOf(1));
    await triggerWatchdog(clock);
    await eventually(() => double.openReads === 0, 'the stalled subscription is closed');
    double.silentSubscriptions = false;
    // The server can see the cancellation before the client has begun its backoff.
    await eventually(() => clock.advance(backoffMsMin).then(() => subscriptions() > 1), 'it has subscribed again');
    await eventually(() => seen.length === 2, 'the new subscription delivers the commit');
    expect(subscriptions()).toBe(2);
  });

  it('is canceled on the server when the caller stops iterating, as is a read', async () => {
    const log = await open();
    await appendMany(log, 300);
    for await (const _ of log.subscribe('start', controller.signal)) break;
    for await (const _ of log.read(stream)) break;
    await log.tail();
    await eventually(() => double.openReads === 0, 'nothing is open on the server');
  });

  it('that is not consumed blocks neither appends nor other subscriptions', async () => {
    const log = await open();
    const big = 'x'.repeat(limits.postBytesMax);
    const slow = log.subscribe('start', controller.signal)[Symbol.asyncIterator]();
    let head: ExpectedVersion = 'no-stream';
    head = await log.append(stream, head, commitOf(1));
    await slow.next();
    for (let n = 0; n < 60; n += 1) head = await log.append(stream, head, commitOf(50, big));
    const { seen } = subscribe(log);
    await eventually(() => seen.length === 61, 'the fast subscriber has received all commits', 30_000);
    expect(await log.head(stream)).toEqual(head);
    await slow.return?.();
  });

  it('fails at a malformed commit, and reports its location', async () => {
    const log = await open();
    const head = await log.append(stream, 'no-stream', commitOf(1));
    const malformed = { id: '1', type: 'Strange', contentType: 'application/json', data: Buffer.from('{}'), metadata: Buffer.from('{}') };
    double.store.append(`starling.${stream}`, 0, [malformed]);
    await expect(subscribe(log).following).rejects.toThrow(/revision 1 of starling\.user-.*has no valid index within its commit/);
    await expect(readAll(log)).rejects.toThrow(LogCorrupt);
    await expect(log.append(stream, head, commitOf(1))).rejects.toThrow(WrongExpectedVersion);
  });

  it('delivers the commits before a malformed commit, which still counts as the tail of the log', async () => {
    const log = await open();
    await appendMany(log, 3);
    const malformed = { id: '1', type: 'Strange', contentType: 'application/json', data: Buffer.from('{}'), metadata: Buffer.from('{}') };
    double.store.append(`starling.${other}`, 'no-stream', [malformed]);
    const { seen, following } = subscribe(log);
    await expect(following).rejects.toThrow(LogCorrupt);
    expect(versionsOf(seen)).toEqual([0, 1, 2]);
    const place = double.store.all.at(-1)?.position;
    for (const each of [log, await open()])
      expect(await each.tail()).toEqual({ position: { logId: log.id, commit: place, index: 0 }, time: expect.any(Number) });
  });

  it('fails at an incomplete commit', async () => {
    const log = await open();
    await log.append(stream, 'no-stream', commitOf(3));
    const [first, , last] = double.store.streams.get(`starling.${stream}`) ?? [];
    for (const kept of [[first, last], [first]]) {
      double.store.streams.delete(`starling.${other}`);
      double.store.append(`starling.${other}`, 'no-stream', kept as never);
      await expect(log.head(other).then(() => readAll(log, other))).rejects.toThrow(/does not continue|not complete/);
    }
  });
});

describe('a read from EventStoreDB', () => {
  it('times out if the server never responds', async () => {
    const clock = createManualClock();
    const log = await open({ clock });
    double.readFault = 'unanswered';
    const ended = expect(Promise.allSettled([log.head(stream), readAll(log), log.tail()])).resolves.toEqual(
      Array.from({ length: 3 }, () => ({ status: 'rejected', reason: expect.objectContaining({ code: 'LOG_UNAVAILABLE' }) })),
    );
    await eventually(() => double.openReads === 3, 'the server has all three');
    await clock.advance(2 * responseTimeoutMs);
    await ended;
    await eventually(() => double.openReads === 0, 'the reads are canceled on the server');
  });

  it('finds no commit at a position inside a record, where a subscription fails instead of retrying forever', async () => {
    const log = await open();
    const { position } = await log.append(stream, 'no-stream', commitOf(1));
    const inside = { ...position, commit: position.commit - 1 };
    expect(await log.commitAt(inside)).toBeUndefined();
    await expect(log.subscribe(inside, controller.signal)[Symbol.asyncIterator]().next()).rejects.toThrow(LogCorrupt);
  });

  it('goes to the leader', async () => {
    const log = await open();
    double.refusesLeaderCalls = refusals.notReady();
    for (const asked of [log.head(stream), readAll(log), log.tail()]) await expect(asked).rejects.toThrow(/not ready/);
  });
});

describe('a log in EventStoreDB', () => {
  it('is created only once, despite concurrent opens or a lost response', async () => {
    const logs = await Promise.all(Array.from({ length: 8 }, () => open()));
    expect(new Set(logs.map(({ id, namespace }) => `${id} ${namespace}`)).size).toBe(1);
    double.appendFaults.push('no-position');
    const [created, again] = [await open({ space: 'second' }), await open({ space: 'second' })];
    expect(again.id).toBe(created.id);
  });

  it('is isolated from another log on the same server', async () => {
    const [log, neighbor] = [await open({ space: 'a' }), await open({ space: 'ab' })];
    expect(await log.tail()).toBeUndefined();
    const own = await log.append(stream, 'no-stream', commitOf(2));
    await appendMany(neighbor, 100);
    expect(await log.tail()).toMatchObject({ position: own.position });
    const next = await log.append(other, 'no-stream', commitOf(1));
    await appendMany(neighbor, 100, other);
    expect((await log.tail())?.position).toEqual(next.position);
    const { seen } = subscribe(log);
    await eventually(() => seen.length === 2, 'the log has received its own commits');
    expect(await log.head(stream)).toEqual(own);
    const theirs = double.store.streams.get(`ab.${stream}`)?.[5]?.position ?? 0;
    expect(await log.commitAt({ ...own.position, commit: theirs })).toBeUndefined();
    // Positions have gaps where other logs have written.
    expect(next.position.commit - own.position.commit).toBeGreaterThan(1_000);
  });

  it.each<[string, () => Parameters<typeof open>[0], RegExp]>([
    [
      'an invalid URL',
      () => ({ url: 'http://admin:secret@127.0.0.1' }),
      /the EventStoreDB URL is invalid: use esdb:\/\/user:password@host/,
    ],
    ['a URL that suppresses append errors', () => ({ url: `${double.url}&throwOnAppendFailure=false` }), /remove that parameter/],
    [
      'an unreachable server',
      () => ({ url: 'esdb://127.0.0.1:1?tls=false' }),
      /cannot be reached: check that it is running and that the URL is correct/,
    ],
    ['an invalid space name', () => ({ space: 'Our.Space' }), /1 to 32 characters from a-z, 0-9 and _/],
  ])('rejects %s with an error that explains the fix and omits the password', async (_, options, advice) => {
    const rejected = open(options());
    await expect(rejected).rejects.toThrow(LogUnavailable);
    await expect(rejected).rejects.toThrow(advice);
    await expect(rejected).rejects.not.toThrow('secret');
  });

  it('rejects a server that is too old, and a user who cannot read $all', async () => {
    for (const version of ['22.10.5', '24.6.0']) {
      double.version = version;
      await expect(open()).rejects.toThrow(`version ${version}: upgrade it to 24.10 or later`);
    }
    double.version = '26.0.3';
    await open({ url: double.url.replace('esdb', 'kurrentdb') });
    double.readFault = refusals.accessDenied();
    await expect(open()).rejects.toThrow(/not sent with tls=false, and allow this user to read \$all/);
  });

  it('leaks nothing when it is closed with operations in flight', async () => {
    const leaks = watchLeaks();
    const log = await open();
    const { following } = subscribe(log);
    double.appendFaults.push('late');
    const append = log.append(stream, 'no-stream', commitOf(1));
    await eventually(() => double.appendFaults.length === 0, 'the append is in flight');
    const closed = log.close();
    double.release();
    await Promise.all([closed, append, following]);
    await leaks.expectNone();
  });

  it('neither loses nor duplicates commits when the server restarts under load', async () => {
    const log = await open();
    const { seen } = subscribe(log);
    const acknowledged: StreamHead[] = [];
    let running = true;
    const writer = async (own: StreamName) => {
      let head: ExpectedVersion | undefined = 'no-stream';
      while (running || head === undefined) {
        try {
          head ??= await log.head(own);
          head = await log.append(own, head, commitOf(2));
          acknowledged.push(head);
        } catch (error) {
          expect(error).not.toBeInstanceOf(WrongExpectedVersion);
          head = undefined;
          await eventually(() => log.head(own), 'the server is back', 30_000);
        }
      }
    };
    const writers = Array.from({ length: 16 }, (_, n) => writer(`user-${n}` as StreamName));
    for (let round = 1; round <= 5; round += 1) {
      const before = acknowledged.length;
      await eventually(() => acknowledged.length > before + 50, 'appends are acknowledged', 30_000);
      await double.restart();
    }
    running = false;
    await Promise.all(writers);
    const end = (await log.tail())?.position.commit;
    await eventually(() => seen.at(-1)?.commit === end, 'all commits are received', 30_000);
    const commits = seen.map(({ commit }) => commit);
    expect(new Set(commits).size).toBe(commits.length);
    for (const { position } of acknowledged) expect(commits).toContain(position.commit);
    expect(new Set(acknowledged.map(({ position }) => position.commit)).size).toBe(acknowledged.length);
  });
});

/** Advances the clock until the subscription's watchdog has read the tail of the log. */
async function triggerWatchdog(clock: ReturnType<typeof createManualClock>): Promise<void> {
  // An earlier read must not be mistaken for this check.
  await eventually(() => double.openReads === 1, 'only the subscription is open');
  const asked = double.calls.reads;
  await eventually(async () => {
    await clock.advance(idleMs);
    return double.calls.reads > asked;
  }, 'the watchdog has asked for the end of the log');
}

function subscribe(
  log: EventLog,
  after: Position | 'start' = 'start',
): { readonly seen: RecordedCommit[]; readonly following: Promise<void> } {
  const seen: RecordedCommit[] = [];
  const following = (async () => {
    for await (const batch of log.subscribe(after, controller.signal)) seen.push(...batch);
  })();
  following.catch(() => {});
  return { seen, following };
}

function commitOf(events: number, text = 'a post'): NewCommit {
  const post = { type: 'PostCreated', postId: '01928374-1234-7abc-8def-0123456789ab' as PostId, text } as const;
  return { events: Array.from({ length: events }, () => post) as unknown as NewCommit['events'], time: 1_763_700_000_000 };
}

async function appendMany(log: EventLog, commits: number, to = stream): Promise<void> {
  let head: ExpectedVersion = 'no-stream';
  for (let n = 0; n < commits; n += 1) head = await log.append(to, head, commitOf(1));
}

async function readAll(log: EventLog, from = stream): Promise<RecordedCommit[]> {
  const commits: RecordedCommit[] = [];
  for await (const batch of log.read(from)) commits.push(...batch);
  return commits;
}

function versionsOf(commits: readonly RecordedCommit[]): number[] {
  return commits.flatMap(({ firstVersion, events }) => events.map((_, index) => firstVersion + index));
}
