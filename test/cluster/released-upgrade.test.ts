import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startBalancer } from '../../src/operations/cluster/balancer.ts';
import { writeClientRecords } from '../support/client-records.ts';
import { startLoad } from '../support/load.ts';
import type { Load } from '../support/load.ts';
import { appAt } from '../support/mastodon-app.ts';
import { newApp } from '../support/oauth-app.ts';
import { startNatsCluster } from '../support/nats-cluster.ts';
import type { NatsCluster } from '../support/nats-cluster.ts';
import { startTestPostgres } from '../support/postgres.ts';
import type { TestPostgres } from '../support/postgres.ts';
import { releasedProgram } from '../support/released-version.ts';
import { launchStarling, runStarling, startStarling } from '../support/starling-process.ts';
import type { StarlingProcess } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { gql, register } from '../support/graphql-client.ts';
import { signUp } from '../support/people-online.ts';
import type { Online } from '../support/people-online.ts';
import { formOf, postPictures, sample, upload } from '../support/pictures.ts';
import { expectTiming } from '../support/timing.ts';

// The released version and this one in one cluster, as real processes, while clients write, read what they wrote, and are pushed. In the end all that they were
// told is held against the log.

/** A node that stops hands its users over: clients wait for that, and no longer. The rest is for a busy machine. */
const waitMsMax = 6_000;

type Version = 'released' | 'present';

/** Something that only newer nodes can do, for each release. */
const newAbilities = {
  second: async (person: Online) => (await person.post('psst', { visibility: 'FOLLOWERS' })).visibility === 'FOLLOWERS',
  last: async (person: Online) =>
    (await person.act('sendMessage', 'to: ["listener"], text: "psst", contentWarning: "secret"')) === undefined,
};
type Release = keyof typeof newAbilities;

let nats: NatsCluster;
let postgres: TestPostgres;
beforeAll(async () => {
  await releasedProgram('second');
  await releasedProgram('last');
  [nats, postgres] = await Promise.all([startNatsCluster(), startTestPostgres()]);
}, 300_000);
afterAll(() => Promise.all([nats?.remove(), postgres?.stop()]));

/** A system of its own on the servers that all tests share. */
async function createSystem(name: string, release: Release, skip: (reason: string) => never) {
  const released = await releasedProgram(release);
  if ('missing' in released) return skip(released.missing);
  const programOf = (version: Version) => (version === 'released' ? released.program : undefined);
  const media = await tempDir('media');
  const { target } = await postgres.createDatabase();
  const env = {
    NATS_URL: nats.urls.join(','),
    DATABASE_URL: `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`,
    STARLING_LOG: 'jetstream',
    STARLING_LOG_REPLICAS: '3',
    STARLING_SPACE: `${name}-${release}`,
  };
  return {
    async start(version: Version, roles = 'gateway,actors,projections'): Promise<StarlingProcess> {
      const node = await startStarling({
        dataDirectory: await tempDir('node'),
        args: ['--roles', roles],
        env: { ...env, ...((version === 'present' || release === 'last') && { STARLING_MEDIA: media }) },
        program: programOf(version),
      });
      onTestFinished(() => node.kill());
      return node;
    },
    async startActors(version: Version): Promise<void> {
      const node = launchStarling(['actors'], env, programOf(version));
      onTestFinished(async () => {
        node.child.kill('SIGKILL');
        await node.ended;
      });
      await eventually(() => node.output().includes('is ready'), 'the actor node is ready', 60_000);
    },
    /** The log and the read models are sound, and agree with all that clients were told. */
    async expectSound(load: Load, versions: readonly Version[]): Promise<void> {
      const { acknowledged, pushes } = await writeClientRecords([load], await tempDir('records'));
      for (const version of versions) {
        const args = ['verify', '--log', 'jetstream', '--acknowledged', acknowledged, '--pushes', pushes];
        const verified = await runStarling(args, { env, program: programOf(version) });
        expect(verified, verified.output).toMatchObject({ exitCode: 0 });
      }
    },
  };
}

function startClients(url: string): Load {
  const load = startLoad({ url, seed: 1, clients: 8, subscribers: 3, commandsPerSecond: 20, readsBack: true, homeOnly: true });
  onTestFinished(() => load.close());
  return load;
}

async function goOn(load: Load, after: string): Promise<void> {
  const before = load.answered();
  await eventually(() => load.answered() > before + 20, `clients go on after: ${after}`, 30_000);
}

test.for<Release>(['second', 'last'])(
  'a rolling upgrade from the %s release, with one rollback, serves clients throughout',
  async (release, { skip }) => {
    const system = await createSystem('rolling', release, skip);
    const nodes = await Promise.all(['a', 'b', 'c'].map(() => system.start('released')));
    const ports = nodes.map(({ url }) => Number(new URL(url).port));
    const balancer = await startBalancer({ host: '127.0.0.1', port: 0 }, ports);
    onTestFinished(() => balancer.close());
    const url = `http://127.0.0.1:${balancer.port}`;
    const load = startClients(url);
    await goOn(load, 'the start');
    load.longestWaitMs();

    const replace = async (index: number, version: Version) => {
      const name = `node ${index + 1} runs the ${version} version`;
      // As a load balancer does: a node that stops gets no new clients.
      ports.splice(index, 1);
      expect(await nodes[index]!.stop(), nodes[index]!.output()).toBe(0);
      nodes[index] = await system.start(version);
      ports.splice(index, 0, Number(new URL(nodes[index].url).port));
      await eventually(async () => (await shardsOf(url)).length === 3, `${name} and serves users`, 30_000);
      await goOn(load, name);
      expectTiming(load.longestWaitMs(), name).toBeLessThan(waitMsMax);
    };
    await replace(0, 'present');
    await replace(1, 'present');
    await replace(1, 'released');
    await replace(1, 'present');
    // Their actors live on old and new nodes.
    const [, ...people] = await signUp(nodes[0]!.url, 'listener', 'shy1', 'shy2', 'shy3', 'shy4', 'shy5', 'shy6');
    const attempts = people.flatMap((person) => [
      newAbilities[release](person),
      ...(release === 'second' ? [person.act('lockAccount')] : []),
    ]);
    await Promise.all(attempts.map((attempt) => expect(attempt).rejects.toThrow('OVERLOADED')));
    await replace(2, 'present');

    await load.finish();
    await system.expectSound(load, ['released', 'present']);
    for (const person of people) expect(await newAbilities[release](person)).toBe(true);
  },
);

/** How many shards each node serves that serves any. */
async function shardsOf(url: string): Promise<number[]> {
  const { cluster } = await gql(url, '{ cluster { nodes { shards } } }');
  return (cluster.nodes as { shards: number[] }[]).map(({ shards }) => shards.length).filter((count) => count > 0);
}

test.for<[gateway: Version, actors: Version]>([
  ['released', 'present'],
  ['present', 'released'],
])('a gateway of the %s version works with actors of the %s one', async ([gateway, actors], { skip }) => {
  const system = await createSystem(`${gateway}-gateway`, 'second', skip);
  // A node of the released version does not join where all others are newer: it is there first, as in an upgrade.
  if (actors === 'released') await system.startActors(actors);
  const front = await system.start(gateway, 'gateway,projections');
  if (actors === 'present') await system.startActors(actors);
  const load = startClients(front.url);
  await goOn(load, 'the start');
  await goOn(load, 'some time');
  await load.finish();
  if (gateway === 'present') {
    // Older actors would make a post without its picture.
    const { token } = await register(front.url, 'photographer');
    const { id } = await upload(front.url, token);
    await expect(postPictures(front.url, token, [{ id }], { text: 'look' })).rejects.toThrow('OVERLOADED');
    // The third in a talk is not refused for the list of who else is in it.
    const create = 'mutation ($inReplyTo: ID) { createPost(input: { text: "so", inReplyTo: $inReplyTo }) { post { id } } }';
    let inReplyTo: string | undefined;
    for (const handle of ['talker1', 'talker2', 'talker3'])
      inReplyTo = (await gql(front.url, create, { inReplyTo }, (await register(front.url, handle)).token)).createPost.post.id;
  }
  // It reads everything that the present one wrote.
  await system.expectSound(load, ['released']);
});

test('what apps could do in the last release works through a new gateway before the actors are upgraded', async ({ skip }) => {
  const system = await createSystem('features', 'last', skip);
  const old = await system.start('released');
  const { url } = await system.start('present', 'gateway,projections');
  const client = await newApp(url);
  const join = async (handle: string) => appAt(url, await client.logIn((await register(url, handle)).token));
  const [ada, ben] = [await join('ada'), await join('ben')];

  const { id: adaId } = await ada.patch('accounts/update_credentials', { source: { privacy: 'private' } });
  await ben.post(`accounts/${adaId}/follow`);
  const poll = { options: ['tea', 'coffee'], expires_in: 3_600 };
  const question = await ada.post('statuses', { status: 'Which?', poll });
  await ben.post(`polls/${question.poll.id}/votes`, { choices: [0] });
  await ada.put(`statuses/${question.id}`, { status: 'Which one?', poll });
  await ben.post('reports', { account_id: adaId, status_ids: [question.id] });
  const picture = await ben.post('media', formOf(sample('location.jpg')));
  const message = await ben.post('statuses', { status: '@ada look', visibility: 'direct', media_ids: [picture.id], sensitive: false });
  await ada.post('statuses', { status: '@ben nice', visibility: 'direct', in_reply_to_id: message.id });
  const list = await ben.post('lists', { title: 'Friends', replies_policy: 'list' });
  await ben.put(`lists/${list.id}`, { title: 'Family', replies_policy: 'list' });
  await ben.post('filters', { phrase: 'rain', context: ['home', 'notifications', 'public'], whole_word: true });

  // The old node reads all of it.
  const benOnOldNode = appAt(old.url, ben.token);
  await expect.poll(() => benOnOldNode.get('filters')).toMatchObject([{ phrase: 'rain' }]);
  expect(await benOnOldNode.get('lists')).toMatchObject([{ title: 'Family' }]);
  expect(await benOnOldNode.get('conversations')).toMatchObject([{ last_status: { content: expect.stringContaining('nice') } }]);
  expect(await benOnOldNode.get(`statuses/${question.id}`)).toMatchObject({
    content: '<p>Which one?</p>',
    visibility: 'private',
    poll: { votes_count: 1 },
  });
});
