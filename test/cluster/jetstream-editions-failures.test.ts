import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { LogUnavailable, type EventLog } from '../../src/events/event-log.ts';
import { natsStreamOf } from '../../src/events/jetstream/message.ts';
import { allCommits, appendPost, appendPosts, redactedDraft, rewrite, secret } from '../support/editions.ts';
import { findMarkers } from '../support/find-markers.ts';
import { createSpace, startTraffic, steps } from '../support/jetstream-editions.ts';
import { startNatsCluster, type NatsCluster } from '../support/nats-cluster.ts';
import { expectTiming } from '../support/timing.ts';
import { eventually } from '../support/wait-for.ts';

const filesWithSecret = async ({ servers }: NatsCluster) =>
  (
    await findMarkers(
      servers.map(({ store }) => store),
      [secret],
    )
  )[secret] ?? [];

/** A server moves a deleted stream's files aside, and removes them in the background. */
async function expectErased(nats: NatsCluster): Promise<void> {
  await expect.poll(() => filesWithSecret(nats), { timeout: 3_000 }).toEqual([]);
}

const allowUnavailable = (error: unknown) => expect(error).toBeInstanceOf(LogUnavailable);

describe('a runner that stops', () => {
  let nats: NatsCluster;
  beforeAll(async () => {
    nats = await startNatsCluster();
  });
  afterAll(() => nats.remove());

  it.each(Object.entries(steps))(
    'before %s fails no append, and does no harm if it resumes after the next run',
    { tags: 'costly' },
    async (name, step) => {
      // Waiting for replicas takes seconds, so only the steps that depend on them have any.
      const replicas = /fencing|marking|recording/.test(name) ? 3 : 1;
      const { open, openStoppable, editionNames } = await createSpace(nats.urls.slice(0, replicas));
      const { runner, proxy } = await openStoppable();
      const nodes = await Promise.all(nats.urls.map((url) => open({ servers: [url] })));
      await appendPosts(runner, 4, secret);
      const traffic = startTraffic(nodes, 1);
      const stopped = proxy.stopAt(step);
      const firstRun = rewrite(runner).catch(allowUnavailable);
      await stopped;
      await traffic.progress();

      await rewrite(nodes[0]!);
      await expectErased(nats);
      proxy.resume();
      await firstRun;

      const { errors, waitedMsMax } = await traffic.finish(await open());
      expect(errors).toEqual([]);
      expectTiming(waitedMsMax).toBeLessThan(2_000);
      await nodes[1]!.editions!.removeOthers();
      expect(await editionNames()).toHaveLength(1);
      await expectErased(nats);
    },
  );
});

describe('a NATS server that fails', () => {
  async function setUp(options: Parameters<typeof startNatsCluster>[1] = {}) {
    const nats = await startNatsCluster(3, options);
    onTestFinished(() => nats.remove());
    const fixture = await createSpace(nats.urls);
    const log = await fixture.open();
    await appendPosts(log, 4, secret);
    return { ...fixture, nats, log };
  }

  async function untilHealthy(log: EventLog): Promise<void> {
    await expect.poll(() => log.editions!.obstacle(), { timeout: 90_000 }).toBeUndefined();
  }

  it.each([
    ['the log', 'killed', 'fencing the log'],
    ['the log', 'killed', 'marking its end'],
    ['the log', 'partitioned', 'fencing the log'],
    ['the cluster', 'killed', 'fencing the log'],
    ['the draft', 'killed', 'marking its end'],
    ['the state', 'killed', 'recording the switch'],
  ] as const)('loses nothing if the leader of %s is %s while the runner is %s', { tags: 'costly' }, async (group, fault, step) => {
    const { nats, space, log, open, openStoppable } = await setUp({ cuttable: fault === 'partitioned' });
    const { runner, proxy } = await openStoppable(((await nats.leaderOf(natsStreamOf(space))) + 1) % 3);
    const draft = await redactedDraft(runner);
    const streams = { 'the log': natsStreamOf(space), 'the draft': natsStreamOf(space, 2), 'the state': `STARLING-EDITIONS_${space}` };
    const victim = await (group === 'the cluster' ? nats.metaLeader() : nats.leaderOf(streams[group]));
    const traffic = startTraffic(await Promise.all(nats.urls.map((url) => open({ servers: [url] }))));
    const stopped = proxy.stopAt(steps[step]);
    const activation = draft.activate().catch(allowUnavailable);
    await stopped;
    proxy.resume();
    if (fault === 'killed') await nats.servers[victim]!.kill();
    else nats.isolate(victim);
    await activation;
    await traffic.progress();

    if (fault === 'killed') await nats.servers[victim]!.restart();
    else nats.heal();
    await untilHealthy(log);
    await traffic.finish(await open());
    await log.editions!.removeOthers();
    await expectErased(nats);
  });

  it('continues a copy after the leader of the draft is killed, but does not switch until it is back', async () => {
    const { nats, space, log } = await setUp();
    for (let round = 0; round < 4; round++) await appendPosts(log, 500, 'kept');
    const commits = await allCommits(log);
    const draft = await log.editions!.begin();
    const victim = await nats.leaderOf(natsStreamOf(space, 2));
    await Promise.all([draft.append(commits), eventually(() => draft.log.tail(), 'the copy has begun').then(nats.servers[victim]!.kill)]);
    expect(await allCommits(draft.log)).toEqual(commits);
    await expect(draft.activate()).rejects.toThrow(`are responding and up to date (n${victim})`);
    expect(await log.editions!.obstacle()).toContain(`(n${victim})`);
    await draft.discard();
    await appendPost(log, 0, 'kept');

    await nats.servers[victim]!.restart();
    await untilHealthy(log);
    await rewrite(log);
    await expectErased(nats);
  });

  it('recovers when a draft that has filled the servers is discarded', async () => {
    const { log } = await setUp({ storeBytesMax: 4_000_000 });
    await appendPosts(log, 190, 'x'.repeat(16_000));
    await expect.poll(() => log.editions!.obstacle(), { timeout: 30_000 }).toMatch(/raise max_file_store/);
    const commits = await allCommits(log);
    const draft = await log.editions!.begin();
    await expect(draft.append(commits)).rejects.toThrow(LogUnavailable);
    await draft.discard().catch(allowUnavailable);
    await eventually(() => appendPost(log, 0, 'new'), 'appends succeed', 30_000, 100);
    expect((await allCommits(log)).slice(0, commits.length)).toEqual(commits);
  });

  it('does not report a deletion that a replica has missed', async () => {
    const { nats, log, openStoppable } = await setUp();
    const { runner, proxy } = await openStoppable(0);
    await expect.poll(async () => (await filesWithSecret(nats)).filter((file) => file.includes('/_js_/')).length).toBe(3);
    const stopped = proxy.stopAt(steps['deleting the former edition']);
    const run = rewrite(runner);
    await stopped;
    await nats.servers[2]!.kill();
    proxy.resume();
    await expect(run).rejects.toThrow('not all replicas');
    await expect(log.editions!.removeOthers()).rejects.toThrow('(n2)');
    expect(await filesWithSecret(nats)).not.toEqual([]);

    await nats.servers[2]!.restart();
    await eventually(() => log.editions!.removeOthers().then(() => true), 'the deletion is confirmed', 90_000);
    await expectErased(nats);
  });
});
