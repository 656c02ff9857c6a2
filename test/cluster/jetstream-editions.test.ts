import { cp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Placement } from 'nats';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { EventLog } from '../../src/events/event-log.ts';
import { stateStreamOf } from '../../src/events/jetstream/editions/state.ts';
import { openJetStreamImport } from '../../src/events/jetstream/import.ts';
import { natsStreamOf, subjectOf } from '../../src/events/jetstream/message.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { allCommits, appendPost, appendPosts, collect, postOf, redactedDraft, rewrite, secret, streamOf } from '../support/editions.ts';
import { createSpace, steps } from '../support/jetstream-editions.ts';
import { startNatsCluster } from '../support/nats-cluster.ts';
import { startNatsServer, type NatsServer } from '../support/nats-server.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

let server: NatsServer;
beforeAll(async () => {
  server = await startNatsServer({ jetStream: true });
});
afterAll(() => server.remove());

async function setUp(urls: readonly string[] = [server.url], space?: string) {
  const fixture = await createSpace(urls, space);
  const log = await fixture.open();
  const head = await appendPost(log, 0, secret);
  return { ...fixture, log, head, editions: log.editions! };
}

/** Saves a stream's files. The returned function puts them back, like a power failure before later writes were synced. */
async function saveFiles(stream: string): Promise<(log: EventLog) => Promise<void>> {
  const [folder, saved] = [join(server.store, 'jetstream/$G/streams', stream), await tempDir('disk')];
  await cp(folder, saved, { recursive: true });
  return async (log) => {
    await server.kill();
    await rm(folder, { recursive: true });
    await cp(saved, folder, { recursive: true });
    await server.restart();
    await eventually(() => log.replicas!(), 'the log has reconnected');
  };
}

describe('a node that has missed switches', () => {
  it.each(['fenced', 'deleted'])('continues with any operation if its edition has been %s', async (fate) => {
    const { log, open, head: first, editions } = await setUp();
    const [a, b, c, d, e, f] = await Promise.all([open(), open(), open(), open(), open(), open()]);
    for (let round = 0; round < 3; round++) await (await redactedDraft(log)).activate();
    if (fate === 'deleted') await editions.removeOthers();
    const head = await log.append(streamOf(0), first, postOf('new'));
    const commits = await allCommits(log);
    expect(await a.head(streamOf(0))).toEqual(head);
    expect(await b.tail()).toEqual(await log.tail());
    expect(await c.commitAt(first.position)).toEqual(commits[0]);
    expect(await collect(d.read(streamOf(0)))).toEqual(commits);
    expect(await collect(e.subscribe('start', new AbortController().signal), 2)).toEqual(commits);
    expect(await f.append(streamOf(0), head, postOf('newer'))).toMatchObject({ version: 2 });
  });

  it('continues a subscription that never received the end marker', async () => {
    const { log, openStoppable } = await setUp();
    const { runner: sleeper, proxy } = await openStoppable();
    const stopped = proxy.stopAt(/CONSUMER\.MSG\.NEXT/);
    const received = collect(sleeper.subscribe('start', new AbortController().signal), 2);
    await stopped;
    await rewrite(log);
    await rewrite(log);
    await appendPost(log, 0, 'new');
    proxy.resume();
    expect((await received).map(({ commit }) => commit)).toEqual([1, 2]);
  });

  it('completes an interrupted switch when it starts, also together with others', async () => {
    const { log, open, openStoppable, streams, space } = await setUp();
    const helper = await openStoppable();
    const { runner, proxy } = await openStoppable();
    const stopped = proxy.stopAt(steps['fencing the log']);
    rewrite(runner).catch(() => {});
    await stopped;
    await appendPosts(log, 600, 'late');
    // Writers do not wait for the backlog, because it is copied before the fence.
    const fencing = helper.proxy.stopAt(steps['fencing the log']);
    helper.runner.editions!.removeOthers().catch(() => {});
    await fencing;
    expect((await streams.info(natsStreamOf(space, 2))).state.messages).toBe(602);
    await appendPosts(log, 200, 'later');
    for (const node of await Promise.all([open(), open(), open()])) {
      const commits = await allCommits(node);
      expect(commits).toHaveLength(801);
      expect(JSON.stringify(commits)).not.toContain(secret);
    }
  });
});

it('sends one request for an append and one for a lookup after a switch', async () => {
  const { log, client, space } = await setUp();
  await rewrite(log);
  const head = await appendPost(log, 0, 'new');
  const subjects: string[] = [];
  for (const subject of ['starling.>', '$JS.API.>'])
    client.subscribe(subject, { callback: (_, message) => void subjects.push(message.subject) });
  await client.flush();
  await log.append(streamOf(0), head, postOf('newer'));
  await log.tail();
  await client.flush();
  expect(subjects).toEqual([subjectOf(space, streamOf(0), 2), `$JS.API.STREAM.MSG.GET.${natsStreamOf(space, 2)}`]);
});

it('copies an erased log into another space, which can be erased and extended in turn', async () => {
  const { log } = await setUp();
  await rewrite(log);
  const { options, open, space } = await createSpace([server.url]);
  for (let round = 0; round < 2; round++) {
    await appendPosts(log, 300, 'new');
    const copy = await openJetStreamImport({ ...options, source: log });
    await copy.begin();
    await copy.append((await allCommits(log)).slice(copy.count()));
    await expect(open()).rejects.toThrow('incomplete copy');
    await copy.finish();
    await copy.close();
    await rewrite(await open());
  }
  const restored = await open();
  expect(await allCommits(restored)).toEqual(await allCommits(log));
  expect(await restored.replicas!()).toMatchObject({ stream: natsStreamOf(space, 3) });
});

it('leaves spaces with similar names alone', async () => {
  const spaces = await Promise.all(['a', 'a_2', 'a-2', '2_a', 'EDITIONS_a'].map((name) => setUp([server.url], name)));
  for (const { log } of spaces) await rewrite(log);
  for (const { log, open } of spaces) expect((await open()).id).toBe(log.id);
});

it('needs only the documented permissions', async () => {
  const permissions = '{ publish: ["$JS.API.>", "starling.mine.>"], subscribe: "_INBOX.>" }';
  const config = `authorization { users: [{ user: a, password: b, permissions: ${permissions} }] }\nno_auth_user: a`;
  const restricted = await startNatsServer({ jetStream: true, config });
  onTestFinished(() => restricted.remove());
  const { log, editions } = await setUp([restricted.url], 'mine');
  expect(await editions.obstacle()).toBeUndefined();
  await rewrite(log);
  expect(await appendPost(log, 0, 'new')).toMatchObject({ version: 1 });
});

it("keeps the operator's settings, including those that change during the copy", async () => {
  const nats = await startNatsCluster();
  onTestFinished(() => nats.remove());
  const { space, streams, open } = await setUp(nats.urls);
  const settings = { max_bytes: 5_000_000, description: 'ours', placement: { cluster: 'test' } as Placement, num_replicas: 3 };
  await streams.update(natsStreamOf(space), settings);
  const draft = await redactedDraft(await open({ replicas: 1 }));
  await streams.update(natsStreamOf(space), { max_bytes: 6_000_000 });
  await draft.activate();
  expect((await streams.info(natsStreamOf(space, 2))).config).toMatchObject({ ...settings, max_bytes: 6_000_000, deny_delete: true });
  await streams.update(stateStreamOf(space), { num_replicas: 1 });
  expect(await (await open()).editions!.obstacle()).toContain(`nats stream edit ${stateStreamOf(space)} --replicas 3`);
});

describe('no empty log replaces the first stream', () => {
  it.each(['state', 'edition'])('if the %s stream was deleted', async (which) => {
    const { log, space, streams, open, editionNames } = await setUp();
    await rewrite(log);
    const deleted = which === 'state' ? stateStreamOf(space) : natsStreamOf(space, 2);
    await streams.delete(deleted);
    await expect(open({ timeoutMs: 0 })).rejects.toThrow(`needs the NATS stream ${deleted}`);
    expect(await editionNames()).not.toContain(natsStreamOf(space));
  });
});

describe('storage limits', () => {
  it('are an obstacle if the log or its reservation does not fit twice', async () => {
    const small = await startNatsServer({ jetStream: true, storeBytesMax: 4_000_000 });
    onTestFinished(() => small.remove());
    const { log, space, streams, editions } = await setUp([small.url]);
    const limitTo = (max_bytes: number) => streams.update(natsStreamOf(space), { max_bytes });
    await limitTo(3_000_000);
    expect(await editions.obstacle()).toMatch(/no room for a second copy.*needs 3 MiB.*--max-bytes/);
    await limitTo(await editions.size());
    expect(await editions.obstacle()).toContain('almost full');
    await limitTo(-1);
    expect(await editions.obstacle()).toBeUndefined();
    await appendPosts(log, 150, 'x'.repeat(16_000));
    expect(await editions.obstacle()).toContain('raise max_file_store');
    expect(await streams.names().next()).toEqual([natsStreamOf(space)]);

    // The space can also run out after that check.
    const commits = await allCommits(log);
    const draft = await editions.begin();
    await expect(draft.append(commits)).rejects.toThrow('max_file_store');
    await expect(draft.activate()).rejects.toThrow('an earlier write to it has failed');
    await draft.discard();
    expect(await allCommits(log)).toEqual(commits);
    await appendPost(log, 0, 'new');
  });

  it('delay a switch that has begun only until they are raised', async () => {
    const { log, space, streams, openStoppable } = await setUp();
    const { runner, proxy } = await openStoppable();
    const stopped = proxy.stopAt(steps['announcing the switch']);
    const run = rewrite(runner);
    await stopped;
    await appendPost(log, 0, 'late');
    for (const stream of [natsStreamOf(space), natsStreamOf(space, 2)])
      await streams.update(stream, { max_bytes: (await streams.info(stream)).state.bytes });
    proxy.resume();
    const advice = `${natsStreamOf(space, 2)}: maximum bytes exceeded: raise max_bytes`;
    await expect(run).rejects.toThrow(advice);
    await expect(appendPost(log, 0, 'new')).rejects.toThrow(advice);
    await streams.update(natsStreamOf(space, 2), { max_bytes: -1 });
    expect(await appendPost(log, 0, 'new')).toMatchObject({ version: 2 });
  });
});

describe('servers that do not sync every write', () => {
  it('get their default interval before the switch, and again before the deletion', async () => {
    const { open, editionNames, streams, space } = await setUp();
    let skippedMs = 0;
    const waits = { beforeSwitch: 0, beforeDeletion: 0 };
    async function sleep(ms: number, signal?: AbortSignal): Promise<void> {
      if (ms < 1_000) return systemClock.sleep(ms, signal);
      const { config } = await streams.info(natsStreamOf(space));
      waits[config.allow_direct ? 'beforeSwitch' : 'beforeDeletion'] += ms;
      skippedMs += ms;
    }
    await rewrite(await open({ syncIntervalMs: undefined, clock: { ...systemClock, sleep, monotonicMs: () => skippedMs } }));
    expect(Math.min(...Object.values(waits))).toBeGreaterThan(120_000);
    expect(await editionNames()).toHaveLength(1);
  });

  it('may forget the switch, without the new edition being deleted as a draft', async () => {
    const { log, space, open } = await setUp();
    const draft = await redactedDraft(log);
    const cutPower = await saveFiles(stateStreamOf(space));
    await draft.activate();
    const head = await appendPost(log, 0, 'new');
    await cutPower(log);
    await log.editions!.removeOthers();
    expect(await (await open()).head(streamOf(0))).toEqual(head);
  });

  it('may lose the end of the draft, which is then not activated', async () => {
    const { log, space, editions } = await setUp();
    const draft = await editions.begin();
    const cutPower = await saveFiles(natsStreamOf(space, 2));
    await draft.append(await allCommits(log));
    await cutPower(log);
    await expect(draft.activate()).rejects.toThrow('has lost commits');
  });

  it('may lose the end of the new edition, which subscribers notice and which keeps the former one', async () => {
    const { log, space, editions } = await setUp();
    const draft = await redactedDraft(log);
    const cutPower = await saveFiles(natsStreamOf(space, 2));
    await appendPost(log, 1, 'lost');
    const subscribers = [1, 2].map(() =>
      log.subscribe({ logId: log.id, commit: 1, index: 0 }, new AbortController().signal)[Symbol.asyncIterator](),
    );
    for (const subscriber of subscribers) await subscriber.next();
    await draft.activate();
    await cutPower(log);
    await expect(subscribers[0]!.next()).rejects.toThrow('commit 2 is past the end');
    await expect(editions.removeOthers()).rejects.toThrow('was not deleted');
    await appendPost(log, 2, 'reuses the number');
    await expect(subscribers[1]!.next()).rejects.toThrow('commit 2 is not the one that was read before');
    await expect(editions.removeOthers()).rejects.toThrow('was not deleted');
  });
});

it('keeps a former edition that was written to after its fence was lifted', async () => {
  const { log, space, streams, open, editions } = await setUp();
  const unaware = await open();
  await (await redactedDraft(log)).activate();
  await streams.update(natsStreamOf(space), { max_msg_size: -1 });
  await unaware.append(streamOf(1), 'no-stream', postOf('stray'));
  await expect(editions.removeOthers()).rejects.toThrow(`${natsStreamOf(space)} was not deleted`);
});
