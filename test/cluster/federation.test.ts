import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { startCluster, type ClusterProcess } from '../support/cluster-process.ts';
import { arrivesAtHome, postFields, readPost, relatedHandles, repliesTo } from '../support/federation/reads.ts';
import { hasSnac, startSnac } from '../support/federation/snac.ts';
import { federationArgs, freeOrigins } from '../support/federation/system.ts';
import { download, upload } from '../support/images.ts';
import { runStarling, startStarling } from '../support/starling-process.ts';
import { createTempDir } from '../support/temp-dir.ts';
import { signUp, type UserClient } from '../support/user-client.ts';

// Conversations between a cluster and other servers, while nodes of the cluster are killed.

const patiently = { timeout: 60_000, interval: 200 };
const poll = { options: ['Heron', 'Egret'], seconds: 3_600 };
const oneVoteForEgret = { poll: { options: [{ voteCount: 0 }, { voteCount: 1 }] } };

let cluster: ClusterProcess;
let [origin, snacOrigin, otherOrigin] = ['', '', ''];
let ada: UserClient;

beforeAll(async () => {
  [origin = '', snacOrigin = '', otherOrigin = ''] = await freeOrigins(3);
  const settings = {
    STARLING_PUBLIC_URL: origin,
    STARLING_FEDERATION: 'true',
    STARLING_FEDERATION_ORIGINS: `${snacOrigin},${otherOrigin}`,
  };
  cluster = await startCluster({ port: Number(new URL(origin).port), gateways: 2, actors: 2, projections: 1, 'nats-servers': 1 }, settings);
  // The second gateway is never killed.
  [ada] = await signUp(cluster.gatewayUrls[1]!, 'ada');
});
afterAll(() => cluster.stop());

const withImage = async (url: string, user: UserClient) => ({ media: [{ id: (await upload(url, user.token!)).id }] });

async function expectImage(url: string): Promise<void> {
  expect(await download(url)).toMatchObject({ status: 200, headers: { 'content-type': expect.stringMatching(/^image\//) } });
}

async function expectSound(args: readonly string[], env = {}): Promise<void> {
  const { exitCode, output } = await runStarling(['verify', ...args], { env });
  expect(exitCode, output).toBe(0);
}

test.skipIf(!hasSnac)('a conversation with snac2', async () => {
  const snac = await startSnac(snacOrigin);
  onTestFinished(() => snac.stop());
  await snac.command('follow', `${origin}/users/ada`);
  await ada.act('follow', `handle: "${snac.handle}"`);
  for (const list of ['followers', 'following'] as const)
    await expect.poll(() => relatedHandles(ada, list), patiently).toEqual([snac.handle]);

  const photo = await ada.post('A heron', await withImage(origin, ada));
  const question = await ada.post('Which is it?', { poll });
  await cluster.kill('gateway-1');
  const status = await snac.shows('A heron');
  await expectImage(status['media_attachments'][0].url);
  await snac.api('POST', `polls/${(await snac.shows('Which is it?'))['poll'].id}/votes`, { choices: ['1'] });
  const reply = await snac.api('POST', 'statuses', { status: 'Surely not', in_reply_to_id: status['id'], visibility: 'public' });
  await cluster.kill('actors-1');
  await snac.command('note', 'This is one', fileURLToPath(new URL('../pictures/location.jpg', import.meta.url)));
  const ownPoll = await snac.api('POST', 'statuses', {
    status: 'And mine?',
    visibility: 'public',
    'poll[options][]': poll.options,
    'poll[expires_in]': '3600',
  });

  await expect.poll(() => readPost(ada, question.id), patiently).toMatchObject(oneVoteForEgret);
  await expect.poll(() => repliesTo(ada, photo.id), patiently).toMatchObject([{ text: 'Surely not' }]);
  await expectImage((await arrivesAtHome(ada, 'This is one'))['media'][0].url);
  await ada.act('vote', `id: "${(await arrivesAtHome(ada, 'And mine?'))['id']}", choices: [1]`);
  await expect.poll(async () => (await snac.api('GET', `statuses/${ownPoll.id}`)).poll.options[1].votes_count, patiently).toBe(1);

  await snac.api('PUT', `statuses/${reply.id}`, { status: 'It is an egret' });
  await expect.poll(() => repliesTo(ada, photo.id), patiently).toMatchObject([{ text: 'It is an egret', editedAt: expect.any(String) }]);
  await ada.act('editPost', `id: "${photo.id}", text: "A white bird"`);
  await ada.act('deletePost', `id: "${question.id}"`);
  await snac.api('DELETE', `statuses/${reply.id}`);
  await expect.poll(() => repliesTo(ada, photo.id), patiently).toEqual([]);
  await expect.poll(() => snac.statusesWith('Which is it?'), patiently).toEqual([]);
  await expect.poll(() => snac.statusesWith('A white bird'), patiently).toHaveLength(1);
  await expectSound([], cluster.env);
});

test('a conversation with another Starling', async () => {
  const directory = await createTempDir('federation');
  onTestFinished(() => directory.remove());
  const other = await startStarling({ dataDirectory: directory.path, args: [...federationArgs(otherOrigin, [origin]), '--cores', '4'] });
  onTestFinished(async () => void (await other.stop()));
  const [eve] = await signUp(otherOrigin, 'eve');
  const [adaHandle, eveHandle] = [`ada@${new URL(origin).host}`, `eve@${new URL(otherOrigin).host}`];
  await eve.act('follow', `handle: "${adaHandle}"`);
  await ada.act('follow', `handle: "${eveHandle}"`);
  await expect.poll(() => relatedHandles(eve, 'following'), patiently).toEqual([adaHandle]);
  await expect.poll(() => relatedHandles(ada, 'following'), patiently).toContain(eveHandle);

  const photo = await ada.post('A stork', { ...(await withImage(origin, ada)), visibility: 'FOLLOWERS' });
  const question = await ada.post('Or else?', { poll });
  await cluster.kill('gateway-1');
  const [seen, seenQuestion] = [await arrivesAtHome(eve, 'A stork'), await arrivesAtHome(eve, 'Or else?')];
  await expectImage(seen['media'][0].url);
  await cluster.kill('actors-2');
  const reply = await eve.post('A crane', { inReplyTo: seen['id'], ...(await withImage(otherOrigin, eve)) });
  await eve.act('vote', `id: "${seenQuestion['id']}", choices: [1]`);
  await eve.post('Please vote', { quote: seenQuestion['id'] });
  await eve.act('editPost', `id: "${reply.id}", text: "An ibis"`);

  await expect.poll(() => repliesTo(ada, photo.id), patiently).toMatchObject([{ text: 'An ibis', visibility: 'FOLLOWERS' }]);
  await expectImage((await arrivesAtHome(ada, 'An ibis'))['media'][0].url);
  expect(await readPost(ada, question.id, `${postFields} quoteCount`)).toMatchObject({ ...oneVoteForEgret, quoteCount: 1 });
  await ada.act('deletePost', `id: "${question.id}"`);
  await eve.act('deletePost', `id: "${reply.id}"`);
  await expect.poll(() => repliesTo(ada, photo.id), patiently).toEqual([]);
  await expect.poll(() => readPost(eve, seenQuestion['id']), patiently).toBeNull();
  await expectSound([], cluster.env);
  await expectSound(['--data', directory.path]);
});
