import { mkdir, readFile, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { natsHealthOf, natsHealthPollMs, natsLeaderlessPolls, superviseNatsHealth } from '../../../src/operations/cluster/nats-health.ts';
import type { MetaCluster, NatsHealth } from '../../../src/operations/cluster/nats-health.ts';
import { configureNatsServers, countNatsServers } from '../../../src/operations/cluster/nats-servers.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';
import { tempDir } from '../../support/temp-dir.ts';

const second = 1e9;
const replica = (name: string, active: number) => ({ name, active });
const follows = { leader: 'a' };
/** What the leader of three says of the two others: nanoseconds since it heard them. */
const leads = (b: number, c: number) => ({ leader: 'a', replicas: [replica('b', b), replica('c', c)] });
const three = (...metas: readonly (MetaCluster | undefined)[]) =>
  metas.map((meta, index) => ({ name: ['a', 'b', 'c'][index]!, meta, isStuck: false }));

const well: NatsHealth = { isLeaderless: false, excluded: undefined, stuck: [] };

test('servers that the leader hears are one cluster, also while one of them is away', () => {
  expect(natsHealthOf(three(leads(second, second), follows, follows))).toEqual(well);
  expect(natsHealthOf(three(leads(second, 90 * second), follows, undefined))).toEqual(well);
});

test('only the leader counts where every server lists replicas, as version 2.15 does', () => {
  const hearsOnlyTheLeader = (other: string) => ({ leader: 'a', replicas: [replica('a', second), replica(other, 0)] });
  expect(natsHealthOf(three(leads(second, second), hearsOnlyTheLeader('c'), hearsOnlyTheLeader('b')))).toEqual(well);
  const leadBy = (leader: string, ...replicas: ReturnType<typeof replica>[]) => ({ leader, replicas });
  const ledByTheLast = [
    leadBy('c', replica('b', 0), replica('c', second)),
    leadBy('c', replica('a', 0), replica('c', second)),
    leadBy('c', replica('a', second), replica('b', second)),
  ];
  expect(natsHealthOf(three(...ledByTheLast))).toEqual(well);
});

test('one that runs, and is not known or not heard, is left out', () => {
  expect(natsHealthOf(three({ leader: 'a', replicas: [replica('b', second)] }, follows, {}))).toEqual({ ...well, excluded: 'c' });
  expect(natsHealthOf(three(leads(second, 44 * second), follows, follows))).toEqual({ ...well, excluded: 'c' });
  expect(natsHealthOf(three(leads(second, 0), follows, follows)), 'never heard').toEqual({ ...well, excluded: 'c' });
});

test('nobody is left out while nobody leads', () => {
  expect(natsHealthOf(three({}, {}, undefined))).toEqual(well);
  expect(natsHealthOf(three(undefined, follows, follows))).toEqual(well);
  expect(natsHealthOf(three({}, {}, {}))).toEqual({ ...well, isLeaderless: true });
});

test('where all are there and nobody leads for long, all are started again', async () => {
  const { clock, ending, restarted, find } = supervised();
  find({ isLeaderless: true });
  await clock.advance((natsLeaderlessPolls - 1) * natsHealthPollMs);
  find({});
  await clock.advance(natsHealthPollMs);
  find({ isLeaderless: true });
  await clock.advance((natsLeaderlessPolls - 1) * natsHealthPollMs);
  expect(restarted).toEqual([]);
  await clock.advance(natsHealthPollMs);
  expect(restarted).toEqual(['a', 'b', 'c']);
  // They get as long again.
  await clock.advance((natsLeaderlessPolls - 1) * natsHealthPollMs);
  find({});
  await clock.advance(10 * natsLeaderlessPolls * natsHealthPollMs);
  expect(restarted).toEqual(['a', 'b', 'c']);
  ending.abort();
});

test('who is left out twice in a row is started again, whenever that comes', async () => {
  const { clock, ending, restarted, find } = supervised();
  await clock.advance(100 * natsHealthPollMs);
  find({ excluded: 'c' });
  await clock.advance(natsHealthPollMs);
  find({});
  await clock.advance(natsHealthPollMs);
  expect(restarted).toEqual([]);
  find({ excluded: 'c' });
  await clock.advance(2 * natsHealthPollMs);
  expect(restarted).toEqual(['c']);
  find({});
  await clock.advance(10 * natsHealthPollMs);
  expect(restarted).toEqual(['c']);
  ending.abort();
});

test('servers that a full disk has stopped are started again, but not before there is room', async () => {
  const { clock, ending, restarted, find, disk } = supervised();
  disk.hasFreeSpace = false;
  find({ stuck: ['a', 'c'] });
  await clock.advance(10 * natsHealthPollMs);
  expect(restarted).toEqual([]);
  disk.hasFreeSpace = true;
  await clock.advance(2 * natsHealthPollMs);
  expect(restarted).toEqual(['a', 'c']);
  ending.abort();
});

test('each server syncs before it acknowledges, and may grow by a quarter of what is free, however large its log is', async () => {
  const directory = await tempDir('nats');
  const configure = async () => {
    const { programs } = await configureNatsServers('nats-server', { directory, ports: [1, 2, 3], env: {} });
    const text = await readFile(programs[0]!.args[1]!, 'utf8');
    expect(text).toContain('sync_interval: always');
    return Number(/max_file_store: (\d+)/.exec(text)![1]);
  };
  const before = await configure();
  const log = join(directory, 'nats-1', 'jetstream', 'streams');
  await mkdir(log, { recursive: true });
  // A file with a hole takes no room, and counts as a log of its length.
  await writeFile(join(log, '1.blk'), '');
  await truncate(join(log, '1.blk'), 2 ** 40);
  expect(await configure()).toBeGreaterThan(2 ** 40 + before / 2);
});

test('one server is no cluster, and a directory keeps its number of servers', async () => {
  const directory = await tempDir('nats');
  expect(countNatsServers(directory)).toBeUndefined();
  const { programs } = await configureNatsServers('nats-server', { directory, ports: [1], env: {} });
  expect(await readFile(programs[0]!.args[1]!, 'utf8')).not.toContain('cluster');
  expect(countNatsServers(directory)).toBe(1);
  await configureNatsServers('nats-server', { directory, ports: [1, 2, 3], env: {} });
  expect(countNatsServers(directory)).toBe(3);
});

/** Supervised servers. `find` sets their health. */
function supervised() {
  const clock = createSimulatedClock();
  const ending = new AbortController();
  const disk = { hasFreeSpace: true };
  let found = well;
  const restarted: string[] = [];
  const servers = { names: ['a', 'b', 'c'], health: async () => found, hasFreeSpace: async () => disk.hasFreeSpace };
  void superviseNatsHealth(servers, { restart: (name) => void restarted.push(name) }, clock, ending.signal);
  const find = (health: Partial<NatsHealth>): void => void (found = { ...well, ...health });
  return { clock, ending, restarted, find, disk };
}
