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
import { signUp } from '../support/user-client.ts';
import type { UserClient } from '../support/user-client.ts';
import { formOf, postImages, sample, upload } from '../support/images.ts';
import { expectTiming } from '../support/timing.ts';

// Runs a released version and the current version in one cluster of real processes, while clients write, read their writes and subscribe.
// At the end, everything that the clients received is checked against the log.

/** Clients should wait only for a stopping node to hand over its shards. The rest is headroom for a busy machine. */
const waitMsMax = 6_000;

type Version = 'released' | 'present';

/** Something that only newer nodes can do, for each release. */
const newAbilities = {
  second: async (user: UserClient) => (await user.post('psst', { visibility: 'FOLLOWERS' })).visibility === 'FOLLOWERS',
  last: async (user: UserClient) =>
    (await user.act('sendMessage', 'to: ["listener"], text: "psst", contentWarning: "secret"')) === undefined,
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

/** Creates an isolated system on the servers that all tests share. */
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
    verify: (version: Version) => runStarling(['verify', '--log', 'jetstream'], { env, program: programOf(version) }),
    /** Checks that the log and the read models are consistent with each other and with what the clients received. */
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

async function waitForProgress(load: Load, after: string): Promise<void> {
  const before = load.answered();
  await eventually(() => load.answered() > before + 20, `clients continue after: ${after}`, 30_000);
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
    await waitForProgress(load, 'the start');
    load.longestWaitMs();

    const replace = async (index: number, version: Version) => {
      const name = `node ${index + 1} runs the ${version} version`;
      // Like a load balancer, send no new clients to a node that is stopping.
      ports.splice(index, 1);
      expect(await nodes[index]!.stop(), nodes[index]!.output()).toBe(0);
      nodes[index] = await system.start(version);
      ports.splice(index, 0, Number(new URL(nodes[index].url).port));
      await eventually(async () => (await shardsOf(url)).length === 3, `${name} and serves users`, 30_000);
      await waitForProgress(load, name);
      expectTiming(load.longestWaitMs(), name).toBeLessThan(waitMsMax);
    };
    const [seeker] = await signUp(nodes[2]!.url, 'seeker');
    const post = (text: string) => seeker.ask(`mutation { createPost(input: { text: "${text}" }) { position } }`);
    await post('kingfisher');
    await replace(0, 'present');
    // Each version searches its own index.
    await post('another kingfisher');
    const search = '{ search(type: POSTS, text: "kingfisher") { edges { cursor } } }';
    for (const node of nodes.slice(0, 2))
      await eventually(async () => (await gql(node.url, search)).search.edges.length === 2, 'both posts are found', 30_000);
    await replace(1, 'present');
    await replace(1, 'released');
    await replace(1, 'present');
    // These users' actors are spread over old and new nodes.
    const [, ...users] = await signUp(nodes[0]!.url, 'listener', 'shy1', 'shy2', 'shy3', 'shy4', 'shy5', 'shy6');
    const attempts = users.flatMap((user) => [newAbilities[release](user), ...(release === 'second' ? [user.act('lockAccount')] : [])]);
    await Promise.all(attempts.map((attempt) => expect(attempt).rejects.toThrow('OVERLOADED')));
    // Once the last old node has left, settings are migrated to events that it cannot read.
    const verified = await system.verify('released');
    expect(verified, verified.output).toMatchObject({ exitCode: 0 });
    await replace(2, 'present');

    await load.finish();
    await system.expectSound(load, ['present']);
    for (const user of users) expect(await newAbilities[release](user)).toBe(true);
  },
);

/** Returns the shard count of each node that owns shards. */
async function shardsOf(url: string): Promise<number[]> {
  const { cluster } = await gql(url, '{ cluster { nodes { shards } } }');
  return (cluster.nodes as { shards: number[] }[]).map(({ shards }) => shards.length).filter((count) => count > 0);
}

test.for<[gateway: Version, actors: Version]>([
  ['released', 'present'],
  ['present', 'released'],
])('a gateway of the %s version works with actors of the %s one', async ([gateway, actors], { skip }) => {
  const system = await createSystem(`${gateway}-gateway`, 'second', skip);
  // An older node cannot join a cluster of only newer nodes, so it starts first, as in a real upgrade.
  if (actors === 'released') await system.startActors(actors);
  const front = await system.start(gateway, 'gateway,projections');
  if (actors === 'present') await system.startActors(actors);
  const load = startClients(front.url);
  await waitForProgress(load, 'the start');
  await waitForProgress(load, 'some time');
  await load.finish();
  if (gateway === 'present') {
    // Older actors would create the post without its image.
    const { token } = await register(front.url, 'photographer');
    const { id } = await upload(front.url, token);
    await expect(postImages(front.url, token, [{ id }], { text: 'look' })).rejects.toThrow('OVERLOADED');
    // A third participant can reply, although older actors do not support the list of participants.
    const create = 'mutation ($inReplyTo: ID) { createPost(input: { text: "so", inReplyTo: $inReplyTo }) { post { id } } }';
    let inReplyTo: string | undefined;
    for (const handle of ['talker1', 'talker2', 'talker3'])
      inReplyTo = (await gql(front.url, create, { inReplyTo }, (await register(front.url, handle)).token)).createPost.post.id;
  }
  // The released version can read everything that the current version wrote.
  await system.expectSound(load, ['released']);
});

test("the last release's Mastodon API features work through a new gateway before the actors are upgraded", async ({ skip }) => {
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
  const image = await ben.post('media', formOf(sample('location.jpg')));
  const message = await ben.post('statuses', { status: '@ada look', visibility: 'direct', media_ids: [image.id], sensitive: false });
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
