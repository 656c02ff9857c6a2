import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { userStreamOf, type UserId } from '../../../../src/events/ids.ts';
import { importedPostId } from '../../../../src/import/authors.ts';
import { inChannel } from '../../../../src/network/content/posts/details.ts';
import { lastPositionBefore } from '../../../../src/network/content/posts/service/positions.ts';
import { searchSchema } from '../../../../src/network/feeds/search/projection.ts';
import { live as liveSchema } from '../../../../src/network/model/sql/live-schema.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { getEvents } from '../../../support/event-feed.ts';
import { importerFor } from '../../../support/imported-history.ts';
import { password } from '../../../support/lived-in/people.ts';
import { quietOperation, type Member } from '../../../support/moderated-site.ts';
import { serverKey } from '../../../support/server-api.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { readZip } from '../../../support/zip.ts';
import { homeOf, notificationsOf, textsOf, useClubSite } from '../../content/channels/club-site.ts';

const { site, openClub } = useClubSite({ serverKeys: serverKey });

type Club = Awaited<ReturnType<typeof openClub>>;
let club: Club;

const page = '{ edges { cursor node { ... on Post { text } } } pageInfo { position hasNextPage hasPreviousPage } }';
const ask = async (user: Member, field: string) => (await user.ask(`{ it: ${field} ${page} }`)).it;
const list = async (user: Member, field: string) => textsOf(await ask(user, field));
/** With `last`, the page comes from PostgreSQL even if the user has no history outside channels. */
const profileOf = async (user: Member) =>
  textsOf((await user.ask(`{ user(handle: "${user.handle}") { posts(last: 9) ${page} } }`)).user.posts);
const now = async (): Promise<string> => (await ask(site.root, 'homeTimeline')).pageInfo.position;
const idOf = ({ handle }: Member) => directWrites(site.system.node).idOf(handle);
const soups = (...names: (string | number)[]) => names.map((name) => `${name} #soup`);

function listen(user: Member, field: string): () => string[] {
  const stream = user.listen<{ node: { text: string } }>(`${field} { node { text } }`);
  return () => stream.entries.map(({ node }) => node.text);
}

/** The text starts with the year in which it was written. */
async function migrate(user: Member, text: string, more: object = {}, details: object = {}) {
  const postId = importedPostId(user.handle, Buffer.from(text), Date.parse(text.slice(0, 4)));
  const command = { type: 'ImportPost', postId, text, history: {}, details: { migratedId: postId, ...details }, ...more };
  await directWrites(site.system.node).send(user.handle, command);
  await site.system.caughtUp();
  return { postId, authorId: idOf(user) };
}

async function append(user: Member, event: DomainEvent): Promise<void> {
  const { log } = site.system.node;
  const stream = userStreamOf(idOf(user));
  await log.append(stream, await log.head(stream), { time: Date.now(), events: [event] });
  await site.system.caughtUp();
}

beforeAll(async () => {
  club = await openClub('APPROVAL');
  const { id, ann, manager, post } = club;
  const channel = { id };
  const media = [{ id: (await ann.upload()).id, width: 1, height: 1, animated: false, blurhash: '000000' }];
  await post(ann, 'New #soup');
  const inReplyTo = await migrate(ann, '2018 #soup', { channel });
  await migrate(ann, '2022 #soup', { channel, inReplyTo }, { media });
  await migrate(ann, '2020 #soup', { channel });
  for (const text of soups(2021, 2019)) await migrate(manager, text);
  await migrate(manager, '2016 #soup', { closed: true });
  await importerFor(site.system, manager.handle).post('2017 #soup', '2017');
});

const tab = (filter: string) => async (range: string) => (await club.read(club.ben, `posts(${filter} ${range}) ${page}`)).posts;
const query =
  (name: string, filter = '') =>
  (range: string) =>
    ask(club.ann, `${name}(${filter.replace('$id', club.id)} ${range})`);
const [wholeChannel, everywhere] = [soups('New', 2022, 2020, 2018), soups('New', 2022, 2021, 2020, 2019, 2018)];

test.each([
  ['a channel’s threads', tab(''), soups('New', 2020, 2018)],
  ['a channel with replies', tab('replies: true'), wholeChannel],
  ['a channel’s media', tab('onlyMedia: true'), soups(2022)],
  ['one’s own posts in channels', query('ownChannelPosts'), wholeChannel],
  ['a hashtag', query('hashtagTimeline', 'tag: "soup" includeChannels: false'), soups(2021, 2019)],
  ['a hashtag with channels', query('hashtagTimeline', 'tag: "soup"'), everywhere],
  ['a search of a channel', query('search', 'type: POSTS text: "soup" channel: "$id"'), wholeChannel],
  ['a search with channels', query('search', 'type: POSTS text: "soup"'), [...everywhere, ...soups(2017)]],
])('history follows the regular posts by date in %s', async (name, read, expected) => {
  const { edges } = await read('first: 20');
  expect(textsOf({ edges })).toEqual(expected);
  for (const at of expected.keys()) {
    expect(await read(`first: 1 ${at > 0 ? `after: "${edges[at - 1].cursor}"` : ''}`)).toMatchObject({
      edges: [edges[at]],
      pageInfo: { hasNextPage: at + 1 < edges.length, hasPreviousPage: at > 0 },
    });
    if (!name.includes('search')) expect((await read(`last: 2 before: "${edges[at].cursor}"`)).edges).toEqual(edges.slice(0, at).slice(-2));
  }
});

test('history in a channel is in its author’s export, but not on their profile in a Mastodon app', async () => {
  const { ann } = club;
  const { id } = await ann.app.get(`accounts/lookup?acct=${ann.handle}`);
  expect(await ann.app.get(`accounts/${id}/statuses`)).toEqual([]);
  const file = join(await tempDir('history'), 'export.zip');
  await site.system.runOperation({ job: 'export-user', arguments: { handle: ann.handle, file } }, quietOperation);
  expect(readZip(file, 'channel_posts.json')).toContain('2020 ');
  expect(readZip(file, 'outbox.json')).not.toContain('soup');
});

test.each(['APPROVAL', 'OPEN'] as const)('a banned member finds no history of a channel with the access %s', async (access) => {
  const { id, ann, ben, outsider, setRole } = await openClub(access);
  const text = `2020 #${access}`;
  await migrate(ann, text, { channel: { id, ...(access === 'OPEN' && { open: true }) } });
  await setRole(ben, 'BANNED');
  for (const field of [
    `hashtagTimeline(tag: "${access}")`,
    `search(type: POSTS text: "${access}")`,
    `search(type: POSTS text: "${access}" channel: "${id}")`,
  ])
    expect(await Promise.all([ann, ben, outsider].map((user) => list(user, field)))).toEqual([[text], [], access === 'OPEN' ? [text] : []]);
});

test('history in a channel is never new', async () => {
  const { id, ann, ben, post, read } = await openClub('OPEN');
  const since = await now();
  const watch = () =>
    ['homeTimeline(', `channelTimeline(id: "${id}"`, 'publicTimeline(includeChannels: true', 'hashtagTimeline(tag: "pie"'].map((field) =>
      listen(ben, `${field} since: "${since}")`),
    );
  const live = watch();
  await post(ann, 'Start #pie');
  for (const received of live) await expect.poll(received).toHaveLength(1);
  await migrate(ann, `2020 #pie @${ben.handle}`, { channel: { id, open: true } });
  await post(ann, 'End #pie');

  for (const received of [...live, ...watch()]) await expect.poll(received).toEqual(['Start #pie', 'End #pie']);
  // PostgreSQL serves `last`.
  for (const field of ['homeTimeline', 'homeTimeline(last: 9)', 'publicTimeline(includeChannels: true first: 2)'])
    expect(await list(ben, field)).toEqual(['End #pie', 'Start #pie']);
  expect((await read(ben, 'viewerActivity { unreadCount }')).viewerActivity.unreadCount).toBe(2);
  expect(await notificationsOf(ben)).toEqual([]);
});

test('a correction moves history to its new topic, where it keeps its date', async () => {
  const { id, ann } = await openClub('APPROVAL');
  const channel = { id: id as UserId };
  const { postId } = await migrate(ann, '2018 stew', { channel }, { topics: ['dish:1'] });
  await migrate(ann, '2019 stew', {}, { topics: ['dish:2'] });
  const archived = await importerFor(site.system, ann.handle).post('2020 stew', '2020');
  const topics = ['dish:2'];
  const edit = { type: 'PostEdited', number: 1, history: {} } as const;
  await append(ann, { ...edit, postId, text: '2018 goulash', details: { topics, ...inChannel(channel) }, isCorrection: true });
  await append(ann, { ...edit, postId: archived.postId, text: '2020 ragout', details: { topics } });

  expect(await list(ann, 'hashtagTimeline(tag: "dish:1")')).toEqual([]);
  expect(await list(ann, 'hashtagTimeline(tag: "dish:2")')).toEqual(['2019 stew', '2018 goulash']);
  expect(await list(ann, `search(type: POSTS text: "goulash" channel: "${id}")`)).toEqual(['2018 goulash']);
});

test('a migrated repost keeps its time and notifies nobody, and as history it only counts', async () => {
  const { ann, ben } = await openClub('OPEN');
  const [shown, counted] = [await migrate(ann, '2018 shown'), await migrate(ann, '2018 counted')];
  const since = await now();
  const watch = () =>
    [`homeTimeline(since: "${since}")`, `userTimeline(handle: "${ben.handle}" since: "${since}")`].map((field) => listen(ben, field));
  const live = watch();
  await ben.post('Start');
  for (const received of live) await expect.poll(received).toEqual(['Start']);
  const date = '2019-01-01T00:00:00.000Z';
  const repost = { type: 'PostReposted', originalTime: Date.parse(date) } as const;
  await append(ben, { ...repost, ...counted, history: true });
  await append(ben, { ...repost, ...shown });

  for (const received of [...live, ...watch()]) await expect.poll(received).toEqual(['Start', '2018 shown']);
  for (const texts of [await homeOf(ben), await list(ben, 'homeTimeline(last: 9)'), await profileOf(ben)])
    expect(texts).toEqual(['2018 shown', 'Start']);
  expect(await notificationsOf(ann)).toEqual([]);
  const [status] = await ben.app.get('timelines/home');
  expect([status, await ben.app.get(`statuses/${status.id}`)]).toMatchObject([{ created_at: date }, { created_at: date }]);
  expect((await lastPositionBefore(Date.parse('2021'), site.system.services)).commit).toBe(0);
  expect((await getEvents(site.system.urls[0], { types: 'repost.created' }))[0]).toMatchObject({ data: { originalTime: date } });

  const read = async () =>
    (await ben.ask(`{ post(id: "${counted.postId}") { repostCount viewerReposted repostedBy { edges { node { handle } } } } }`)).post;
  expect(await read()).toEqual({ repostCount: 1, viewerReposted: true, repostedBy: { edges: [{ node: { handle: ben.handle } }] } });
  await ben.act('undoRepost', `id: "${counted.postId}"`);
  expect(await read()).toEqual({ repostCount: 0, viewerReposted: false, repostedBy: { edges: [] } });
  // This one remains for the replay.
  await append(club.ben, { ...repost, ...counted, history: true });
});

test('verify and a replay agree with the live tables', async () => {
  const { log, readSide } = site.system.node;
  const report = await verifySystem({ log, database: readSide!.database }, { sample: { users: 100, seed: 1 } }, quietOperation);
  expect(report).toMatchObject({ sound: true });
  expect(JSON.stringify(await site.system.runOperation({ job: 'replay', arguments: {} }, quietOperation))).not.toMatch(
    /"outcome":"(?!equal)/,
  );
  expect([await club.page(club.ben), await homeOf(club.ben)]).toEqual([wholeChannel, soups('New')]);
});

test('history is deleted with its author’s account', async () => {
  const { database } = site.system.services;
  const text = `select from ${liveSchema}.history_hashtags where access_key = $1 union all select from ${liveSchema}.posts where channel_id = $1
    union all select from ${searchSchema}.channel_history_words where channel_id = $1`;
  await club.ann.act('deleteAccount', `password: "${password}"`);
  expect(await club.page(club.ben)).toEqual([]);
  await expect.poll(() => database.query({ text, values: [club.id] })).toEqual([]);
});
