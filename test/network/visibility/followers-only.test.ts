import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { userIdOf, userStreamOf } from '../../../src/events/ids.ts';
import type { AccountKey } from '../../../src/platform/handle.ts';
import { comparePositions } from '../../../src/events/position.ts';
import { eventsAffecting } from '../../../src/network/events.ts';
import { LogSubscriber } from '../../../src/network/feeds/timelines/log/subscriber.ts';
import { LiveFeed } from '../../../src/network/feeds/timelines/subscriptions/live-feed.ts';
import { newPostId } from '../../../src/network/model/values/post-id.ts';
import { createQueries } from '../../support/queries.ts';
import { tokenOf } from '../../support/lived-in/log-in.ts';
import { userClient, signUp, type UserClient } from '../../support/user-client.ts';
import { download, upload } from '../../support/images.ts';
import { startPushService, type PushService } from '../../support/push-service.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { extractZip } from '../../support/zip.ts';

let system: WholeSystem;
let service: PushService;
let wren: UserClient, friend: UserClient, warden: UserClient;
beforeAll(async () => {
  service = await startPushService();
  system = await startWholeSystem({ livedIn: true, operators: 'iris', pushServices: service.url });
  [wren, friend] = await signUp(system.urls[0], 'wren', 'friend');
  warden = userClient(system.urls[0], 'iris', await tokenOf(system.urls[0], 'iris'));
  await friend.act('follow', 'handle: "wren"');
});
afterAll(async () => {
  await system?.stop();
  await service?.close();
});

const followersOnly = { visibility: 'FOLLOWERS' };
const idOf = ({ handle }: UserClient) => userIdOf(handle as AccountKey, system.node.log.namespace);
const sees = async (reader: UserClient, { id }: { id: string }) => (await reader.ask(`{ post(id: "${id}") { id } }`)).post !== null;

test(
  'a reply to a followers-only post is followers-only by default; outsiders cannot interact with it, and nobody can repost',
  { tags: 'journey' },
  async () => {
    const post = await wren.post('psst', followersOnly);
    const reply = await friend.post('I hear', { inReplyTo: post.id });
    expect([reply.visibility, await sees(wren, reply), await sees(warden, reply)]).toEqual(['FOLLOWERS', true, false]);
    const loud = await friend.post('aloud', { inReplyTo: post.id, visibility: 'PUBLIC' });
    const around = await warden.ask(
      `{ post(id: "${loud.id}") { inReplyTo { id } linesAbove { post { id } } } user(handle: "wren") { postCount } }`,
    );
    expect(around).toEqual({ post: { inReplyTo: null, linesAbove: [{ post: null }] }, user: { postCount: 1 } });
    const grouped = await warden.ask('{ publicTimeline(first: 1) { grouped { node { text inReplyTo { text } } } } }');
    expect(grouped.publicTimeline.grouped).toEqual([{ node: { text: 'aloud', inReplyTo: null } }]);
    for (const user of [wren, friend]) expect(await user.act('repost', `id: "${post.id}"`)).toBe('post-closed');
    for (const mutation of ['like', 'repost', 'bookmark', 'pin', 'deletePost', 'hideAnswer', 'leaveThread'])
      expect(await warden.act(mutation, `id: "${reply.id}"`), mutation).toBe('post-not-found');
    await expect(warden.post('me too', { inReplyTo: post.id })).rejects.toThrow('post-not-found');
  },
);

test('registering a mentioned handle later grants no access, and an unknown visibility is treated as followers-only', async () => {
  const { log, clock, random } = system.node;
  const stream = userStreamOf(idOf(friend));
  const details = { visibility: 'unheard-of' as 'followers' };
  await log.append(stream, await log.head(stream), {
    time: clock.now(),
    events: [{ type: 'PostCreated', postId: newPostId(clock, random), text: 'psst @typo', details }],
  });
  const [late] = await signUp(system.urls[0], 'typo');
  const read = async (user: UserClient) =>
    JSON.stringify(await user.ask('{ user(handle: "friend") { posts { edges { node { text } } } } }'));
  expect(await read(late)).not.toContain('psst');
  expect(await read(friend)).toContain('psst');
});

test('a longer name that begins with a handle grants that user no access', async () => {
  const [ann, writer] = await signUp(system.urls[0], 'ann', 'writer');
  const posts = [];
  for (const text of ['For @ann.smith', 'For @ann-marie', 'Thanks, @ann.']) posts.push(await writer.post(text, followersOnly));
  await system.caughtUp();
  const read = await Promise.all(posts.map(async ({ id }) => (await ann.ask(`{ post(id: "${id}") { text } }`)).post));
  expect(read).toEqual([null, null, { text: 'Thanks, @ann.' }]);
});

test('the images of a followers-only post need a signed URL, which stops working when the post is deleted', async () => {
  const { id, media } = await wren.post('', { ...followersOnly, media: [{ id: (await upload(system.urls[0], wren.token!)).id }] });
  const { url } = media[0]!;
  expect(await download(url)).toMatchObject({ status: 200, headers: { 'cache-control': expect.stringContaining('private') } });
  expect((await download(url.split('?')[0]!)).status).toBe(404);
  await wren.act('deletePost', `id: "${id}"`);
  await expect.poll(async () => (await download(url)).status).toBe(404);
});

test('Web Push sends a followers-only post only to its audience', async () => {
  const device = service.newDevice((await warden.ask('{ webPushKey }')).webPushKey);
  const reply = await wren.post('so', { inReplyTo: (await warden.post('well?')).id });
  const input = { ...device.subscription, mentions: true, answers: true };
  await warden.ask('mutation ($input: WebPushInput!) { subscribeWebPush(input: $input) { userErrors { code } } }', { input });
  await wren.post('about them', { ...followersOnly, inReplyTo: reply.id });
  await wren.post('to @iris', followersOnly);
  await eventually(() => device.received.length, 'a Web Push notification');
  expect(device.received.map(({ body }) => body)).toEqual(['to @iris']);
});

test('a moderator can read a followers-only post once a reader reports it, but not its followers-only ancestors', async () => {
  const { id } = await wren.post('rude', { inReplyTo: (await wren.post('psst', followersOnly)).id });
  const read = async () =>
    (await warden.ask(`{ moderation { case(handle: "wren", postId: "${id}") { post { text } above { text } } } }`)).moderation.case;
  const report = `postId: "${id}", author: "wren", reason: "rude"`;
  expect(await warden.act('report', report)).toBe('post-not-found');
  expect(await read()).toEqual({ post: null, above: [] });
  await friend.act('report', report);
  await expect.poll(read).toEqual({ post: { text: 'rude' }, above: [] });
});

test('posts stay followers-only through an import, which makes the account private unless the archive says it was public', async () => {
  const folder = await tempDir('closed');
  const archive = await download(`${system.urls[0]}/export`, { headers: { authorization: `Bearer ${wren.token}` } });
  await writeFile(join(folder, 'all.zip'), archive.bytes);
  extractZip(join(folder, 'all.zip'), folder);
  await writeFile(join(folder, 'posts.csv'), 'text,visibility\npsst,private\nso,public\n');
  for (const [author, file, postCount] of [
    ['moved', 'outbox.json', 6],
    ['tabled', 'posts.csv', 2],
  ] as const) {
    await system.runOperation(
      { job: 'import', arguments: { posts: join(folder, file), author } },
      { signal: new AbortController().signal, report: () => undefined },
    );
    await system.caughtUp();
    const { user } = await friend.ask(`{ user(handle: "${author}") { locked postCount posts { edges { node { text } } } } }`);
    expect(user).toEqual({ locked: author === 'tabled', postCount, posts: { edges: [{ node: { text: 'so' } }] } });
  }
});

test.each(['unfollow', 'removeFollower', 'block'])('a post queued for a slow client is not sent after %s', async (ending) => {
  const { node } = system;
  const ports = {
    ...node,
    ...node.readSide!,
    readModel: createQueries(node.readSide!.database, node.log.id),
    indexBytesMax: 0,
    eventsAffecting,
  };
  const feed = new LiveFeed(ports, new LogSubscriber(ports));
  onTestFinished(() => feed.close());
  const end = async () => (await node.log.tail())!.position;
  await friend.act('follow', 'handle: "wren"');
  // No sink is attached yet, so items stay queued.
  const streams = [feed.homeTimeline(idOf(friend), await end()), feed.userTimeline(idOf(friend), idOf(wren), await end())];
  const waiting = () => streams.flatMap((stream) => [...stream.waiting()]).length;
  await wren.post('psst', followersOnly);
  await expect.poll(waiting).toBe(2);
  await (ending === 'unfollow' ? friend.act(ending, 'handle: "wren"') : wren.act(ending, 'handle: "friend"'));
  await eventually(async () => comparePositions(feed.position, await end()) >= 0, 'the feed has caught up');
  // A post that arrived during the catch-up is queued without being loaded, and is checked just before it is sent.
  const sent: string[] = [];
  for (const stream of streams)
    stream.attach({ whenWritable: () => undefined, deliver: ({ postId }) => void sent.push(postId), ended: () => undefined });
  await expect.poll(waiting).toBe(0);
  expect(sent).toEqual([]);
});
