import assert from 'node:assert/strict';
import { LogUnavailable, type EventLog, type RecordedCommit } from '../../src/events/event-log.ts';
import { createWritableLog } from '../../src/events/lmdb/editions/writable-log.ts';
import type { Clock } from '../../src/platform/clock.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { allCommits, appendPost, collect, postOf, redact, secret, streamOf } from '../support/editions.ts';
import { createMachine } from './machine.ts';
import { createSimulatedClock } from './simulated-clock.ts';
import { createSimulatedDisk, type DiskMutant } from './simulated-disk.ts';

const streams = [0, 1, 2];
const crashes = 5;

/**
 * Runs the embedded log on a simulated disk, with writers, a subscriber and continuous erasures, and cuts the power at random times. After
 * the faults end, an erasure must complete. Returns the final log.
 * @throws if a guarantee is violated.
 */
export async function simulateEditions(seed: number, mutant?: DiskMutant): Promise<readonly RecordedCommit[]> {
  const random = seededRandom(seed);
  const world = createSimulatedClock();
  const faults = { on: true };
  const disk = createSimulatedDisk(random, faults, mutant);
  const acknowledged = new Map<number, { stream: string; version: number; text: string }>();
  const violations: unknown[] = [];
  let [posts, delivered, erasedUpTo] = [0, 0, 0];

  function onError(error: unknown): void {
    if (!faults.on || !(error instanceof LogUnavailable) || error.cause instanceof assert.AssertionError) violations.push(error);
  }

  async function open(clock: Clock): Promise<EventLog> {
    const { log } = createWritableLog(await disk.open(clock), { clock, logger: silentLogger });
    await check(log);
    subscribe(log).catch(onError);
    return log;
  }

  async function subscribe(log: EventLog): Promise<void> {
    for await (const batch of log.subscribe({ logId: log.id, commit: delivered, index: 0 }, new AbortController().signal)) {
      for (const { commit } of batch) assert.equal(commit, ++delivered, 'the subscription has a gap or a repeat');
    }
  }

  async function write(log: EventLog, stream: number): Promise<void> {
    const text = `${random.float() < 0.5 ? secret : 'kept'} ${posts++}.`;
    const { position, version } = await appendPost(log, stream, text);
    assert(!acknowledged.has(position.commit), 'two appends got the same position');
    acknowledged.set(position.commit, { stream: streamOf(stream), version, text });
  }

  async function erase(log: EventLog, clock: Clock): Promise<void> {
    const draft = await log.editions!.begin();
    const commits = await allCommits(log);
    if (faults.on && random.float() < 0.2) clock.after(random.float() * 200, () => void draft.discard());
    await draft.append(commits.map(redact));
    await draft.activate();
    erasedUpTo = commits.length;
    await check(log);
  }

  async function check(log: EventLog): Promise<void> {
    const [expected, erased, bytes] = [[...acknowledged], erasedUpTo, disk.contents()];
    const commits = await allCommits(log);
    for (const [number, { stream, version, text }] of expected) {
      const commit = commits[number - 1];
      assert(commit?.stream === stream && commit.firstVersion === version, `commit ${number} is lost`);
      if (!text.includes(secret)) assert.deepEqual(commit.events, postOf(text).events);
      else if (number <= erased) assert(redact(commit) === commit && !bytes.includes(text), `commit ${number} is not erased`);
    }
  }

  async function keepDoing(clock: Clock, work: () => Promise<unknown>): Promise<never> {
    for (;;)
      await clock
        .sleep(random.float() * 60)
        .then(work)
        .catch(onError);
  }

  async function run(): Promise<RecordedCommit[]> {
    for (let life = 0; life < crashes; life += 1) {
      const { clock, crash } = createMachine(world, random);
      open(clock).then((log) => {
        for (const stream of streams) void keepDoing(clock, () => write(log, stream));
        void keepDoing(clock, () => collect(log.read(streamOf(0))));
        void keepDoing(clock, () => erase(log, clock));
      }, onError);
      await world.sleep(random.float() * 1_000);
      crash();
      await world.sleep(100);
    }
    faults.on = false;
    const log = await open(world);
    for (const stream of streams) await write(log, stream);
    await erase(log, world);
    const commits = await allCommits(log);
    const byStream = await Promise.all(streams.map((stream) => collect(log.read(streamOf(stream)))));
    assert.deepEqual([delivered, byStream.flat().length], [commits.length, commits.length]);
    return commits;
  }

  // The log also waits for turns of the event loop, during which the clock needs a timer to keep running.
  const tick = () => void world.after(5, tick);
  tick();
  let result: RecordedCommit[] | undefined;
  run().then((commits) => (result = commits), onError);
  await world.runUntil(() => result !== undefined || violations.length > 0, 60_000);
  if (violations.length > 0) throw violations[0];
  return result ?? assert.fail('without faults an erasure never completed');
}
