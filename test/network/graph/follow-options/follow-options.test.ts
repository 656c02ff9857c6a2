import { join } from 'node:path';
import { createRestAPIClient } from 'masto';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { userIdOf } from '../../../../src/events/ids.ts';
import { formatPosition } from '../../../../src/events/position.ts';
import { readHomeTimeline } from '../../../../src/network/feeds/timelines/home.ts';
import { readListTimeline } from '../../../../src/network/feeds/lists/timeline.ts';
import { loadTimelineIndex } from '../../../../src/network/feeds/timelines/memory/load.ts';
import { homePage } from '../../../../src/network/feeds/timelines/memory/pages.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { joinWithApp } from '../../../support/app-users.ts';
import { outbox, quiet, runImport, writeFolder } from '../../../support/archives.ts';
import type { AnyData } from '../../../support/graphql-client.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { userClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { readZip } from '../../../support/zip.ts';

type User = Awaited<ReturnType<typeof createUser>>;

let system: WholeSystem;
let reader: User, author: User, other: User;
let round = 0;

beforeAll(async () => void (system = await startWholeSystem({ secondGateway: true, rates: 'off' })));
afterAll(() => system.stop());
beforeEach(async () => {
  round += 1;
  [reader, author, other] = await Promise.all([createUser('reader'), createUser('author'), createUser('other')]);
});

async function createUser(name: string) {
  const app = await joinWithApp(system.urls[0], `${name}${round}`);
  return { app, ...userClient(system.urls[1], app.handle, app.token) };
}

const relate = (from: User, verb: string, to: User, options: object = {}) => from.app.post(`accounts/${to.app.id}/${verb}`, options);
const now = async () => formatPosition((await system.node.log.tail())!.position);
const range = { take: 'first', count: 20 } as const;

async function read(selection: string, user = reader): Promise<AnyData> {
  await system.caughtUp();
  return (await user.ask(`{ it: ${selection} }`)).it;
}

const options = async (user = reader) =>
  (await read(`user(handle: "${author.handle}") { it: viewerFollowOptions { notify hideReposts } }`, user)).it;
const describeNotification = ({ node }: AnyData) => `${node.kind} ${node.post?.text}`;
const notifications = async (page = 'first: 20') =>
  (await read(`notifications(${page}) { edges { node { kind post { text } } } }`)).edges.map(describeNotification);

async function repostNew(text: string, ...reposters: User[]): Promise<void> {
  const { id } = await other.app.say(text);
  for (const { app } of reposters) await app.post(`statuses/${id}/reblog`);
}

/** Checks that the running index, a newly loaded one and SQL agree. */
async function home(): Promise<string[]> {
  const texts = (await read('homeTimeline { edges { node { text } } }')).edges.map(({ node }: AnyData) => node.text);
  const { database, logId, namespace } = system.services;
  const id = userIdOf(reader.handle as AccountKey, namespace);
  expect((await readHomeTimeline(database, logId, id, range)).rows.map(({ text }) => text)).toEqual(texts);
  const index = await database.transaction({ isolation: 'repeatable read' }, (db) => loadTimelineIndex(db, { id: logId }, 2 ** 26));
  expect(homePage(index, id, {}, range)!.entries.map(({ row }) => row.text)).toEqual(texts);
  return texts;
}

test('options need a follow, are private, and change independently', { tags: 'journey' }, async () => {
  expect(await reader.act('setFollowOptions', `handle: "${author.handle}", notify: true`)).toBe('follow-required');
  const account = createRestAPIClient({ url: system.urls[0], accessToken: reader.app.token }).v1.accounts.$select(author.app.id);
  expect(await account.follow({ notify: true })).toMatchObject({ following: true, notifying: true, showingReblogs: true });
  expect(await account.follow({ reblogs: false })).toMatchObject({ notifying: true, showingReblogs: false });
  await reader.act('setFollowOptions', `handle: "${author.handle}", notify: false`);
  expect([await options(), await options(other)]).toEqual([{ notify: false, hideReposts: true }, null]);
  expect(await reader.app.get(`accounts/relationships?id=${author.app.id}`)).toMatchObject([{ notifying: false, showing_reblogs: false }]);
});

test.each<[string, () => Promise<unknown>]>([
  ['an unfollow', () => relate(reader, 'unfollow', author)],
  ['a removal', () => relate(author, 'remove_from_followers', reader)],
  ['a block by the follower', () => relate(reader, 'block', author).then(() => relate(reader, 'unblock', author))],
  ['a block by the followee', () => relate(author, 'block', reader).then(() => relate(author, 'unblock', reader))],
])('%s ends the options', async (_, end) => {
  await relate(reader, 'follow', author, { notify: true, reblogs: false });
  const live = reader.listen<AnyData>(`homeTimeline(since: "${await now()}") { node { text } }`);
  await author.post('before');
  await eventually(() => live.entries.length === 1, 'the subscription is live');
  await end();
  expect(await reader.act('setFollowOptions', `handle: "${author.handle}", notify: true`)).toBe('follow-required');
  await relate(reader, 'follow', author);
  await repostNew('reposted', author);
  expect([await options(), await home(), await notifications()]).toEqual([
    { notify: false, hideReposts: false },
    ['reposted', 'before'],
    [],
  ]);
  await eventually(() => live.entries.length === 2, 'the repost has arrived');
});

test.each(['accepted', 'unlocked'])('the options of a request apply once it is %s', async (how) => {
  await author.app.patch('accounts/update_credentials', { locked: true });
  expect(await relate(reader, 'follow', author, { notify: true, reblogs: false })).toMatchObject({ requested: true, notifying: true });
  await author.post('pending');
  expect(await notifications()).toEqual([]);
  await (how === 'accepted' ? author.act('acceptFollower', `handle: "${reader.handle}"`) : author.act('unlockAccount'));
  await author.post('approved');
  await repostNew('reposted', author);
  const newPosts = (await notifications()).filter((line: string) => line.startsWith('POST'));
  expect([newPosts, await home()]).toEqual([['POST approved'], ['approved', 'pending']]);
});

test('the follow CSV carries the options out and in', async () => {
  await relate(reader, 'follow', author, { notify: true, reblogs: false });
  const file = join(await tempDir('options'), 'export.zip');
  await system.runOperation({ job: 'export-user', arguments: { handle: reader.handle, file } }, quiet);
  const csv = readZip(file, 'following_accounts.csv');
  const [, server] = /@(.+),false,true,\n/.exec(csv)!;
  const follows = join(await writeFolder({ 'following_accounts.csv': csv }), 'following_accounts.csv');
  await runImport(system, { follows, author: other.handle, server });
  expect(await options(other)).toEqual({ notify: true, hideReposts: true });
});

describe('hidden reposts', () => {
  test('are left out of pages and subscriptions, but the same post arrives in other ways', async () => {
    const friend = await createUser('friend');
    const { id } = (await reader.ask('mutation { createList(input: { title: "Both" }) { list { id } } }')).createList.list;
    for (const member of [author, friend]) {
      await relate(reader, 'follow', member);
      await reader.act('addToList', `id: "${id}", handle: "${member.handle}"`);
    }
    await reader.app.post('tags/owls/follow');
    const since = await now();
    const listen = () =>
      ['homeTimeline(', `listTimeline(id: "${id}", `].map((field) =>
        reader.listen<AnyData>(`${field}since: "${since}") { node { text } }`),
      );
    const early = listen();
    await author.post('first');
    await eventually(() => early.every(({ entries }) => entries.length === 1), 'the subscriptions are live');

    await relate(reader, 'follow', author, { reblogs: false });
    await repostNew('#owls', author);
    await repostNew('twice', author, friend);
    const resumed = listen();
    await eventually(() => resumed.every(({ entries }) => entries.length >= 2), 'the subscriptions have caught up');
    await repostNew('hidden', author);
    await author.post('last');

    const [inHome, inList] = [
      ['last', 'twice', '#owls', 'first'],
      ['last', 'twice', 'first'],
    ];
    expect(await home()).toEqual(inHome);
    expect((await read(`listTimeline(id: "${id}") { edges { node { text } } }`)).edges.map(({ node }: AnyData) => node.text)).toEqual(
      inList,
    );
    const { database, logId, namespace } = system.services;
    const { rows } = await readListTimeline(database, logId, userIdOf(reader.handle as AccountKey, namespace), id, range);
    expect(rows.map(({ text }) => text)).toEqual(inList);
    for (const streams of [early, resumed]) {
      await eventually(() => streams.every(({ entries }) => entries.at(-1).node.text === 'last'), 'the last post has arrived');
      expect(streams.map(({ entries }) => entries.map(({ node }) => node.text).toReversed())).toEqual([inHome, inList]);
    }
    expect(await reader.app.get(`accounts/${author.app.id}/statuses`)).toHaveLength(5);
    await relate(reader, 'follow', author, { reblogs: true });
    expect(await home()).toContain('hidden');
  });

  test('reset a resumed timeline and a live one', async () => {
    await relate(reader, 'follow', author);
    const since = await now();
    await relate(reader, 'follow', author, { reblogs: false });
    const { entries } = reader.listen(`homeTimelineChanges(since: "${since}") { __typename }`);
    await eventually(() => entries.length === 1, 'the subscription has caught up');
    await relate(reader, 'follow', author, { reblogs: true });
    await eventually(() => entries.length === 2, 'the change has arrived');
    expect(entries).toEqual([{ __typename: 'TimelineReset' }, { __typename: 'TimelineReset' }]);
  });
});

describe('notifications about new posts', () => {
  beforeEach(async () => {
    await author.post('earlier');
    await relate(reader, 'follow', author, { notify: true });
  });

  test('arrive once, and skip imports, reposts, replies to others and muted content', async () => {
    const { entries } = reader.listen(`notifications(since: "${await now()}") { node { kind post { text } } }`);
    const first = await author.post('first');
    await eventually(() => entries.length === 1, 'the subscription is live');
    await author.post('thread', { inReplyTo: first.id });
    await author.post('aside', { inReplyTo: (await other.post('question')).id });
    await repostNew('reposted', author);
    await author.post(`@${reader.handle}`);
    await author.post('quote', { quote: (await reader.post('mine')).id });
    await relate(reader, 'mute', other);
    await reader.act('muteWord', 'word: "finale"');
    for (const text of [`@${other.handle}`, 'The FINALE!']) await author.post(text);
    const folder = await writeFolder({
      'archive/outbox.json': outbox(author.handle, { content: 'history' }),
      'posts.csv': `author,text,created_at\n${author.handle},table,2021-01-01T00:00:00Z\n`,
    });
    for (const name of ['archive', 'posts.csv'])
      expect(await runImport(system, { posts: join(folder, name), sameUsers: 'all' })).toMatchObject({ posts: 1 });
    await author.post('last', { visibility: 'FOLLOWERS' });

    const expected = ['POST last', 'QUOTE quote', `MENTION @${reader.handle}`, 'POST thread', 'POST first'];
    expect([await notifications(), await read('unreadNotifications')]).toEqual([expected, 5]);
    await eventually(() => entries.length >= 5, 'the last notification has arrived');
    expect(entries.map(describeNotification).toReversed()).toEqual(expected);
    expect(await reader.app.get('notifications?types[]=status')).toHaveLength(3);
  });

  test('fill a page past filtered posts, in both directions', async () => {
    await reader.app.post('/api/v2/filters', {
      title: 'TV',
      context: ['notifications'],
      filter_action: 'hide',
      keywords_attributes: [{ keyword: 'tv' }],
    });
    for (const text of ['tv', 'tv', 'one', 'two', 'three', 'tv', 'tv']) await author.post(text);
    expect(await notifications('first: 2')).toEqual(['POST three', 'POST two']);
    expect(await notifications('last: 2')).toEqual(['POST two', 'POST one']);
    expect(await read('notifications(first: 2) { pageInfo { hasNextPage } }')).toEqual({ pageInfo: { hasNextPage: true } });
  });

  test('disappear with the post, and while the author is muted or suspended', async () => {
    await author.act('deletePost', `id: "${(await author.post('deleted')).id}"`);
    await author.post('kept');
    await relate(reader, 'mute', author);
    expect(await notifications()).toEqual([]);
    await relate(reader, 'unmute', author);
    expect(await notifications()).toEqual(['POST kept']);
    await system.runOperation({ job: 'suspend-user', arguments: { handle: author.handle } }, quiet);
    expect(await notifications()).toEqual([]);
  });
});
