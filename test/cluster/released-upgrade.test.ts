import { expect, onTestFinished, test } from 'vitest';
import { oldestSupported } from '../../src/actors/cluster/oldest-supported.ts';
import { projections } from '../../src/network/tables.ts';
import { startBalancer } from '../../src/operations/cluster/balancer.ts';
import { writeClientRecords } from '../support/client-records.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { formOf, sample } from '../support/images.ts';
import { startLoad, type Load } from '../support/load.ts';
import { appAt } from '../support/mastodon-app.ts';
import { startNatsCluster } from '../support/nats-cluster.ts';
import { startTestPostgres } from '../support/postgres.ts';
import { releasedProgram } from '../support/released-version.ts';
import { ensureUser, gqlAs, serverKey } from '../support/server-api.ts';
import { launchStarling, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { tempDir } from '../support/temp-dir.ts';
import { expectTiming } from '../support/timing.ts';
import { chooseSettings, readSettings } from '../support/user-settings.ts';
import { eventually } from '../support/wait-for.ts';
import { expectOnlyMembersRead, expectUpgradedChannel, useChannel } from './released-channel.ts';
import { expectUpgradedConversation, startConversation } from './released-conversation.ts';

// Runs the previous release and the current version in one cluster of real processes, while clients write, read their writes and subscribe.
// Every node has all roles, so the gateways of each version use the actors of both. At the end, everything that the clients received is
// checked against the log.

/** Clients should wait only for a stopping node to hand over its shards. The rest is headroom for a busy machine. */
const waitMsMax = 6_000;
const patient = { timeout: 30_000 };

type Version = 'released' | 'current';

test(
  'a rolling upgrade from the previous release, with one rollback, serves clients throughout',
  { timeout: 600_000 },
  async ({ skip }) => {
    const released = await releasedProgram(oldestSupported.release);
    if ('missing' in released) return skip(released.missing);
    const programs = { released: released.program, current: undefined };
    const { env, database } = await startServers();
    async function start(version: Version) {
      const node = await startStarling({ dataDirectory: await tempDir('node'), env, program: programs[version] });
      onTestFinished(() => node.kill());
      return node;
    }
    async function verify(version: Version, ...args: string[]): Promise<void> {
      const verified = await runStarling(['verify', ...args], { env, program: programs[version] });
      expect(verified, verified.output).toMatchObject({ exitCode: 0 });
    }

    const formerSchemas = projections.flatMap((projection) => projection.formerSchemas ?? []);
    const oldSchemas = () => database.query({ text: 'select nspname from pg_namespace where nspname = any($1)', values: [formerSchemas] });

    const nodes = await Promise.all([start('released'), start('released'), start('released')]);
    const ports = nodes.map(({ url }) => Number(new URL(url).port));
    const balancer = await startBalancer({ host: '127.0.0.1', port: 0 }, ports);
    onTestFinished(() => balancer.close());
    const url = `http://127.0.0.1:${balancer.port}`;
    const load = startLoad({ url, seed: 1, clients: 8, subscribers: 3, commandsPerSecond: 20, readsBack: true });
    onTestFinished(() => load.close());
    await waitForProgress(load, 'the start');
    load.longestWaitMs();

    async function replace(index: number, version: Version): Promise<void> {
      const name = `node ${index + 1} runs the ${version} version`;
      // Like a load balancer, send no new clients to a node that is stopping.
      ports.splice(index, 1);
      expect(await nodes[index]!.stop(), nodes[index]!.output()).toBe(0);
      nodes[index] = await start(version);
      ports.splice(index, 0, Number(new URL(nodes[index].url).port));
      await eventually(async () => (await countShardOwners(url)) === 3, `${name} and serves users`, patient.timeout);
      await waitForProgress(load, name);
      expectTiming(load.longestWaitMs(), name).toBeLessThan(waitMsMax);
    }

    await replace(0, 'current');
    const status = () => runStarling(['status'], { env });
    expect((await status()).output.match(/older version/g)).toHaveLength(2);
    const [current, old] = [nodes[0].url, nodes[2].url];
    await expectSharedFeatures('new', current, old);
    await expectSharedFeatures('old', old, current);
    await expectSharedServerApi(nodes[0], old);
    const channels = [await useChannel('new', current), await useChannel('old', old)];
    for (const channel of channels) for (const gateway of [current, old]) await expectOnlyMembersRead(gateway, channel);
    const conversation = await startConversation(current, old);
    await expectSharedMigration('new', current, old);
    await expectSharedMigration('old', old, current);
    await replace(1, 'current');
    await replace(1, 'released');
    await replace(1, 'current');
    // Once the last old node has left, the others may write events that it cannot read.
    await verify('released');
    expect(await oldSchemas()).not.toEqual([]);
    await replace(2, 'current');
    for (const channel of channels) await expectUpgradedChannel(nodes[2].url, channel);
    await expectUpgradedConversation(nodes[2].url, conversation);

    await load.finish();
    const { acknowledged, pushes } = await writeClientRecords([load], await tempDir('records'));
    await verify('current', '--acknowledged', acknowledged, '--pushes', pushes);

    await expect.poll(oldSchemas, patient).toEqual([]);

    // After a full stop, no newer node is there to turn an old one away.
    await Promise.all(nodes.map((node) => node.stop()));
    const program = released.program;
    const refused = await runStarling(['start', '--roles', 'gateway', '--port', '0', '--data', await tempDir('node')], { env, program });
    expect(refused).toMatchObject({ exitCode: 1, output: expect.stringContaining('this database was written by a newer Starling') });
    const forgotten = launchStarling(['actors', '--name', 'forgotten'], env, program);
    onTestFinished(() => void forgotten.child.kill('SIGKILL'));
    await expect.poll(async () => (await status()).output, patient).toMatch(/NOT WELL[^]*upgraded, but forgotten runs an older version/);
  },
);

test('old nodes can return after an outage that only a new projection node outlived', { timeout: 300_000 }, async ({ skip }) => {
  const released = await releasedProgram(oldestSupported.release);
  if ('missing' in released) return skip(released.missing);
  const { env } = await startServers();
  const startOld = async () => {
    const node = await startStarling({ dataDirectory: await tempDir('node'), env, program: released.program });
    onTestFinished(() => node.kill());
    return node;
  };
  const old = await startOld();
  await register(old.url, 'ann');
  const temporary = launchStarling(['start', '--roles', 'projections', '--port', '0', '--data', await tempDir('node')], env);
  onTestFinished(() => void temporary.child.kill('SIGKILL'));
  await expect.poll(() => temporary.output(), patient).toContain('Starling is ready');

  await old.stop();
  await expect.poll(async () => (await runStarling(['status'], { env })).output, patient).toMatch(/NOT WELL/);
  temporary.child.kill('SIGTERM');
  await temporary.ended;

  expect(await gql((await startOld()).url, '{ user(handle: "ann") { handle } }')).toEqual({ user: { handle: 'ann' } });
});

async function startServers() {
  const [nats, postgres] = await Promise.all([startNatsCluster(), startTestPostgres()]);
  onTestFinished(async () => void (await Promise.all([nats.remove(), postgres.stop()])));
  const { target, database } = await postgres.createDatabase();
  const env = {
    NATS_URL: nats.urls.join(','),
    DATABASE_URL: `postgresql:///${target.database}?user=${target.user}&host=${encodeURIComponent(target.host)}`,
    STARLING_LOG: 'jetstream',
    STARLING_LOG_REPLICAS: '3',
    STARLING_MEDIA: await tempDir('media'),
    STARLING_INTERNET_ACCESS: 'none',
    STARLING_SERVER_KEYS: serverKey,
    STARLING_BACKEND_ONLY: 'false',
    STARLING_LOG_LEVEL: 'debug',
  };
  return { env, database };
}

async function waitForProgress(load: Load, after: string): Promise<void> {
  const before = load.answered();
  await eventually(() => load.answered() > before + 20, `clients continue after: ${after}`, patient.timeout);
}

async function countShardOwners(url: string): Promise<number> {
  const { cluster } = await gql(url, '{ cluster { nodes { shards } } }');
  return (cluster.nodes as { shards: number[] }[]).filter(({ shards }) => shards.length > 0).length;
}

async function expectSharedServerApi(current: StarlingProcess, oldUrl: string): Promise<void> {
  const viewer = '{ viewer { handle } }';
  await ensureUser(current.url, 'private-id', { handle: 'linked' });
  for (const url of [current.url, oldUrl])
    await expect.poll(async () => (await gqlAs(url, 'private-id', viewer)).data, patient).toEqual({ viewer: { handle: 'linked' } });
  await gqlResponse(current.url, viewer, {}, `${serverKey}x`);
  const { token } = await register(current.url, 'discreet');
  await gql(current.url, viewer, {}, token);
  for (const secret of [serverKey, token, 'private-id'])
    expect(current.output(), 'even the debug log has no secrets').not.toContain(secret);
}

/** Migrates rows through one gateway, and sends them again through another. `name` must be unique. */
async function expectSharedMigration(name: string, firstUrl: string, secondUrl: string): Promise<void> {
  const [author, reader, createdAt] = [`${name}-author`, `${name}-reader`, '2020-01-01T00:00:00Z'];
  const rows = [
    { type: 'user', id: author, locked: true },
    { type: 'user', id: reader },
    { type: 'follow', follower: reader, followee: author, createdAt },
    { type: 'post', id: name, author, text: 'An old post', createdAt },
    { type: 'like', user: reader, post: name, createdAt },
  ];
  const request = {
    method: 'POST',
    headers: { authorization: `Bearer ${serverKey}` },
    body: rows.map((row) => JSON.stringify(row)).join('\n'),
  };
  const migrate = async (url: string) => (await fetch(`${url}/migrate`, request)).json();
  expect(await migrate(firstUrl)).toMatchObject({ created: rows.length, rejected: [] });
  expect(await migrate(secondUrl)).toMatchObject({ unchanged: rows.length, rejected: [] });
}

/** Uses the features that the load leaves out through one gateway, and reads the results through another. `name` must be unique. */
async function expectSharedFeatures(name: string, writerUrl: string, readerUrl: string): Promise<void> {
  const join = async (handle: string) => {
    const { token } = await register(writerUrl, handle);
    return { ...appAt(writerUrl, token), token };
  };
  const handles = ['ben', 'cyd', 'dan'].map((handle) => `${handle}_${name}`);
  const [ada, ben] = await Promise.all([join(`ada_${name}`), join(handles[0]!), ...handles.slice(1).map(join)]);

  const poll = { options: ['tea', 'coffee'], expires_in: 3_600 };
  const question = await ada.post('statuses', { status: 'Which?', poll });
  await ben.post(`accounts/${question.account.id}/follow`);
  await ben.post(`polls/${question.poll.id}/votes`, { choices: [0] });
  await ada.put(`statuses/${question.id}`, { status: `Which ${name}kingfisher?`, poll });
  await ben.post('reports', { account_id: question.account.id, status_ids: [question.id] });
  const image = await ben.post('media', formOf(sample('location.jpg')));
  const reply = await ben.post('statuses', { status: 'look', in_reply_to_id: question.id, visibility: 'private', media_ids: [image.id] });
  await ben.post('lists', { title: 'Family', replies_policy: 'none' });
  await chooseSettings(writerUrl, ada.token, handles);

  const settings = await readSettings(writerUrl, ada.token);
  await expect.poll(() => readSettings(readerUrl, ada.token), patient).toEqual(settings);
  const reader = appAt(readerUrl, ben.token);
  expect(await reader.get('lists')).toMatchObject([{ title: 'Family', replies_policy: 'none' }]);
  expect(await reader.get(`statuses/${question.id}`)).toMatchObject({ poll: { votes_count: 1 } });
  expect(await reader.get(`statuses/${reply.id}`)).toMatchObject({ visibility: 'private', media_attachments: [{ type: 'image' }] });
  const search = `{ search(type: POSTS, text: "${name}kingfisher") { edges { cursor } } }`;
  await expect.poll(async () => (await gql(readerUrl, search)).search.edges, patient).toHaveLength(1);
}
