import { mkdir, readFile, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  assessNatsHealth,
  natsHealthPollMs,
  natsLeaderlessPolls,
  superviseNatsHealth,
  type MetaCluster,
  type NatsHealth,
} from '../../../src/operations/cluster/nats-health.ts';
import { configureNatsServers, countNatsServers } from '../../../src/operations/cluster/nats-servers.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';
import { tempDir } from '../../support/temp-dir.ts';

const second = 1e9;
const replica = (name: string, active: number) => ({ name, active });
const follows = { leader: 'a' };
/** The leader's report on the two other servers, in nanoseconds since its last contact with each. */
const leads = (b: number, c: number) => ({ leader: 'a', replicas: [replica('b', b), replica('c', c)] });
const three = (...metas: readonly (MetaCluster | undefined)[]) =>
  metas.map((meta, index) => ({ name: ['a', 'b', 'c'][index]!, meta, isStuck: false }));

const healthy: NatsHealth = { isLeaderless: false, excluded: undefined, stuck: [] };

test('the cluster is healthy if the leader is in contact with every running server, even if one is down', () => {
  expect(assessNatsHealth(three(leads(second, second), follows, follows))).toEqual(healthy);
  expect(assessNatsHealth(three(leads(second, 90 * second), follows, undefined))).toEqual(healthy);
});

test('only the leader’s report is used if every server lists replicas, as in NATS 2.15', () => {
  const followerReport = (other: string) => ({ leader: 'a', replicas: [replica('a', second), replica(other, 0)] });
  expect(assessNatsHealth(three(leads(second, second), followerReport('c'), followerReport('b')))).toEqual(healthy);
  const leadBy = (leader: string, ...replicas: ReturnType<typeof replica>[]) => ({ leader, replicas });
  const ledByTheLast = [
    leadBy('c', replica('b', 0), replica('c', second)),
    leadBy('c', replica('a', 0), replica('c', second)),
    leadBy('c', replica('a', second), replica('b', second)),
  ];
  expect(assessNatsHealth(three(...ledByTheLast))).toEqual(healthy);
});

test('a running server is excluded if the leader does not list it or has lost contact with it', () => {
  expect(assessNatsHealth(three({ leader: 'a', replicas: [replica('b', second)] }, follows, {}))).toEqual({ ...healthy, excluded: 'c' });
  expect(assessNatsHealth(three(leads(second, 44 * second), follows, follows))).toEqual({ ...healthy, excluded: 'c' });
  expect(assessNatsHealth(three(leads(second, 0), follows, follows)), 'never heard').toEqual({ ...healthy, excluded: 'c' });
});

test('no server counts as excluded while there is no leader', () => {
  expect(assessNatsHealth(three({}, {}, undefined))).toEqual(healthy);
  expect(assessNatsHealth(three(undefined, follows, follows))).toEqual(healthy);
  expect(assessNatsHealth(three({}, {}, {}))).toEqual({ ...healthy, isLeaderless: true });
});

test('all servers are restarted if they are running but stay leaderless', async () => {
  const { clock, ending, restarted, setHealth } = supervised();
  setHealth({ isLeaderless: true });
  await clock.advance((natsLeaderlessPolls - 1) * natsHealthPollMs);
  setHealth({});
  await clock.advance(natsHealthPollMs);
  setHealth({ isLeaderless: true });
  await clock.advance((natsLeaderlessPolls - 1) * natsHealthPollMs);
  expect(restarted).toEqual([]);
  await clock.advance(natsHealthPollMs);
  expect(restarted).toEqual(['a', 'b', 'c']);
  // The timeout starts over after the restart.
  await clock.advance((natsLeaderlessPolls - 1) * natsHealthPollMs);
  setHealth({});
  await clock.advance(10 * natsLeaderlessPolls * natsHealthPollMs);
  expect(restarted).toEqual(['a', 'b', 'c']);
  ending.abort();
});

test('a server that is excluded in two consecutive polls is restarted', async () => {
  const { clock, ending, restarted, setHealth } = supervised();
  await clock.advance(100 * natsHealthPollMs);
  setHealth({ excluded: 'c' });
  await clock.advance(natsHealthPollMs);
  setHealth({});
  await clock.advance(natsHealthPollMs);
  expect(restarted).toEqual([]);
  setHealth({ excluded: 'c' });
  await clock.advance(2 * natsHealthPollMs);
  expect(restarted).toEqual(['c']);
  setHealth({});
  await clock.advance(10 * natsHealthPollMs);
  expect(restarted).toEqual(['c']);
  ending.abort();
});

test('servers that a full disk has stopped are restarted only once there is free space', async () => {
  const { clock, ending, restarted, setHealth, disk } = supervised();
  disk.hasFreeSpace = false;
  setHealth({ stuck: ['a', 'c'] });
  await clock.advance(10 * natsHealthPollMs);
  expect(restarted).toEqual([]);
  disk.hasFreeSpace = true;
  await clock.advance(2 * natsHealthPollMs);
  expect(restarted).toEqual(['a', 'c']);
  ending.abort();
});

test('each server syncs before it acknowledges, and may grow by a quarter of the free space, whatever the size of its log', async () => {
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
  // A sparse file uses no disk space, but counts as a log of its full length.
  await writeFile(join(log, '1.blk'), '');
  await truncate(join(log, '1.blk'), 2 ** 40);
  expect(await configure()).toBeGreaterThan(2 ** 40 + before / 2);
});

test('a single server has no cluster configuration, and the server count can be read from the directory', async () => {
  const directory = await tempDir('nats');
  expect(countNatsServers(directory)).toBeUndefined();
  const { programs } = await configureNatsServers('nats-server', { directory, ports: [1], env: {} });
  expect(await readFile(programs[0]!.args[1]!, 'utf8')).not.toContain('cluster');
  expect(countNatsServers(directory)).toBe(1);
  await configureNatsServers('nats-server', { directory, ports: [1, 2, 3], env: {} });
  expect(countNatsServers(directory)).toBe(3);
});

/** Supervises fake servers, whose health the test controls with `setHealth`. */
function supervised() {
  const clock = createSimulatedClock();
  const ending = new AbortController();
  const disk = { hasFreeSpace: true };
  let found = healthy;
  const restarted: string[] = [];
  const servers = { names: ['a', 'b', 'c'], health: async () => found, hasFreeSpace: async () => disk.hasFreeSpace };
  void superviseNatsHealth(servers, { restart: (name) => void restarted.push(name) }, clock, ending.signal);
  const setHealth = (health: Partial<NatsHealth>): void => void (found = { ...healthy, ...health });
  return { clock, ending, restarted, setHealth, disk };
}
