import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { importerFor } from '../../../support/imported-history.ts';
import { appAt, type App } from '../../../support/mastodon-app.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let ada: UserClient, ben: UserClient, cyd: UserClient;
let app: App;

type Edge = { readonly cursor: string; readonly node: { readonly id: string; readonly text: string } };
const edges = 'edges { cursor node { id text } }';
const textsOf = (found: readonly Edge[]) => found.map(({ node }) => node.text);
const ask = async (user: UserClient, field: string) => (await system.caughtUp(), await user.ask(`{ it: ${field} }`)).it;
const read = async (user: UserClient, field: string) => textsOf((await ask(user, `${field} { ${edges} }`)).edges);
const contentsOf = (statuses: readonly { content: string }[]) => statuses.map(({ content }) => content.replaceAll(/<.*?>/g, ''));
const statusesOf = async (handle: string) => `accounts/${(await app.get(`accounts/lookup?acct=${handle}`)).id}/statuses`;

const newestFirst = ['after', 'before', '2022', '2021 b', '2021 a', '2019', '2018'].map((text) => `#tide ${text}`);

beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true });
  [ada, ben, cyd] = await signUp(system.urls[0], 'ada', 'ben', 'cyd');
  app = appAt(system.urls[1], ben.token);
  await ada.post('#tide before');
  // Import out of date order, as happens with several archives.
  for (const text of ['2021 a', '2018', '2022', '2021 b', '2019']) await importerFor(system, 'ada').post(`#tide ${text}`, text.slice(0, 4));
  await importerFor(system, 'ada').post('#tide for followers', '2017', { closed: true });
  await ada.post('#tide after');
});
afterAll(() => system?.stop());

const page = `{ ${edges} pageInfo { hasNextPage hasPreviousPage } }`;
const profile = async (range: string, handle = 'ada') => (await ask(ben, `user(handle: "${handle}") { posts(${range}) ${page} }`)).posts;
const search = (range: string) =>
  ask(ben, `search(text: "tide", type: POSTS, ${range}) ${page.replace('id text', '... on Post { id text }')}`);

describe('imported history is listed after all other posts, ordered by its original date', () => {
  test.each([
    ['a profile', profile],
    ['search', search],
  ])('in %s, from every cursor', async (_, pageOf) => {
    const all: Edge[] = (await pageOf('first: 20')).edges;
    expect(textsOf(all)).toEqual(newestFirst);
    for (const count of [0, 1, 2, 3])
      for (let from = 0; from <= all.length; from += 1)
        expect(await pageOf(`first: ${count} ${from > 0 ? `after: "${all[from - 1]!.cursor}"` : ''}`)).toEqual({
          edges: all.slice(from, from + count),
          pageInfo: { hasNextPage: from + count < all.length, hasPreviousPage: from > 0 },
        });
  });

  test('backwards, and between two cursors', async () => {
    const all: Edge[] = (await profile('first: 20')).edges;
    for (let to = 0; to <= all.length; to += 1) {
      const before = to < all.length ? `before: "${all[to]!.cursor}"` : '';
      expect(await profile(`last: 2 ${before}`)).toEqual({
        edges: all.slice(Math.max(0, to - 2), to),
        pageInfo: { hasNextPage: to < all.length, hasPreviousPage: to > 2 },
      });
      for (const from of [0, 3]) expect((await profile(`after: "${all[from]!.cursor}" ${before}`)).edges).toEqual(all.slice(from + 1, to));
    }
  });

  test('in the Mastodon API, by links and by ids', async () => {
    const path = await statusesOf('ada');
    const all = await app.all(`${path}?limit=2`);
    expect(contentsOf(all)).toEqual(newestFirst);
    expect(await app.all(`${path}?limit=3&min_id=0&tagged=tide`, 'prev')).toEqual(all);
    expect(await app.get(`${path}?since_id=${all[1].id}`)).toEqual([all[0]]);
    expect(await app.get(`${path}?max_id=${BigInt(all[3].id) - 1n}`)).toEqual(all.slice(4));
    expect((await app.get(`/api/v2/search?q=tide&type=statuses&max_id=${all[2].id}`)).statuses).toEqual(all.slice(3));
  });

  test('in REST', async () => {
    const { cursor } = (await profile('first: 3')).edges[2];
    const body = await (await fetch(`${system.urls[0]}/rest/tweet/ada?limit=2&after=${cursor}`)).text();
    expect(body.match(/#tide [\w ]+/g)).toEqual(newestFirst.slice(3, 5));
  });

  test('after the post at the cursor was deleted', async () => {
    const [dan] = await signUp(system.urls[0], 'dan');
    await dan.post('today');
    for (const year of ['2012', '2011']) await importerFor(system, 'dan').post(year, year);
    const { cursor, node } = (await profile('first: 2', 'dan')).edges[1];
    await dan.act('deletePost', `id: "${node.id}"`);
    expect(textsOf((await profile(`after: "${cursor}"`, 'dan')).edges)).toEqual(['2011']);
  });
});

test('history is hidden by a block, and followers-only history is for followers', async () => {
  const [eve] = await signUp(system.urls[0], 'eve');
  const posts = async () => textsOf((await ask(eve, `user(handle: "ada") { posts { ${edges} } }`)).posts.edges);
  await eve.act('follow', 'handle: "ada"');
  expect(await posts()).toEqual([...newestFirst, '#tide for followers']);
  await eve.act('block', 'handle: "ada"');
  expect([await posts(), await ask(eve, 'search(text: "tide", type: POSTS) { edges { cursor } }')]).toEqual([[], { edges: [] }]);
});

test('history is in no timeline or subscription, even if it is recent or edited, until somebody reposts it', async () => {
  await ben.act('follow', 'handle: "cyd"');
  await ben.act('followTag', 'tag: "ebb"');
  const list = `id: "${(await ben.ask('mutation { createList(input: { title: "Quay" }) { list { id } } }')).createList.list.id}"`;
  await ben.act('addToList', `${list}, handle: "cyd"`);
  const since = `since: "${(await ask(ben, 'publicTimeline { pageInfo { position } }')).pageInfo.position}"`;
  const timelines = ['homeTimeline(', 'publicTimeline(', 'hashtagTimeline(tag: "ebb"', `listTimeline(${list}`];
  const subscribe = () =>
    [...timelines, 'userTimeline(handle: "cyd"'].map((field) => ben.listen<Edge>(`${field} ${since}) { node { text } }`));
  const early = subscribe();
  await cyd.post('#ebb first');
  await eventually(() => early.every(({ entries }) => entries.length > 0), 'the subscriptions');
  const { postId } = await importerFor(system, 'cyd').post('#ebb old', Date.now() - 60_000);
  await cyd.act('editPost', `id: "${postId}", text: "#ebb edited"`);
  await cyd.post('#ebb last');
  for (const subscription of [...early, ...subscribe()]) {
    await eventually(() => subscription.entries.length > 1, 'the last post');
    expect(textsOf(subscription.entries)).toEqual(['#ebb first', '#ebb last']);
    await subscription.stop();
  }
  // `first` is served from memory, and `last` by PostgreSQL.
  for (const range of ['first: 100', 'last: 100'])
    for (const field of timelines) expect((await read(ben, `${field} ${range})`)).slice(0, 2)).toEqual(['#ebb last', '#ebb first']);
  expect((await ask(ben, 'search(text: "edited", type: POSTS) { edges { cursor } }')).edges).toHaveLength(1);
  await cyd.act('repost', `id: "${postId}"`);
  for (const range of ['first: 100', 'last: 100']) expect((await read(ben, `homeTimeline(${range})`))[0]).toBe('#ebb edited');
});

test('imported replies, quotes, mentions and edits appear in threads and notify nobody', async () => {
  const importer = importerFor(system, 'cyd');
  const root = await importerFor(system, 'ben').post('root', '2015', { details: { answers: 'nobody' } });
  await importer.post('reply', '2016', { inReplyTo: root });
  await importer.post('hello @ben', '2016');
  const { postId } = await importer.post('quote', '2016', { details: { quote: root } });
  await ben.act('repost', `id: "${postId}"`);
  const edit = { postId, number: 1, text: `@ben ${'long '.repeat(200)}`, details: {}, formerHandles: [], asked: '', changesNothing: false };
  await importer.send({ type: 'EditPost', ...edit, history: { editedAt: Date.parse('2017') } });
  expect(await ask(ben, `post(id: "${root.postId}") { linesBelow { hidden post { text } } }`)).toEqual({
    linesBelow: [{ hidden: false, post: { text: 'reply' } }],
  });
  expect(await ask(ben, `post(id: "${postId}") { editedAt mentions { handle } }`)).toEqual({
    editedAt: '2017-01-01T00:00:00.000Z',
    mentions: [{ handle: 'ben' }],
  });
  expect([await ask(ben, 'unreadNotifications'), await app.get('notifications')]).toEqual([0, []]);
});

test('a reply to an unavailable post stays a reply, and keeps its dates and its length', async () => {
  const text = 'word '.repeat(5_000);
  const history = { parentUnavailable: true, editedAt: Date.parse('2014') } as const;
  const { postId } = await importerFor(system, 'cyd').post(text, '2013', { history });
  expect(await ask(ben, `post(id: "${postId}") { isReply inReplyTo { id } createdAt editedAt edits { text } }`)).toEqual({
    isReply: true,
    inReplyTo: null,
    createdAt: '2013-01-01T00:00:00.000Z',
    editedAt: '2014-01-01T00:00:00.000Z',
    edits: [{ text }],
  });
  expect(textsOf((await profile('replies: true', 'cyd')).edges)).toContain(text);
  expect(textsOf((await profile('replies: false', 'cyd')).edges)).not.toContain(text);
  expect(contentsOf(await app.get(`${await statusesOf('cyd')}?exclude_replies=true`)).join()).not.toContain('word');
  expect(await cyd.act('editPost', `id: "${postId}", contentWarning: "Long"`)).toBeUndefined();
  expect(await cyd.act('editPost', `id: "${postId}", text: "${'x'.repeat(501)}"`)).toBe('post-too-long');
});

test('trackers skip history', async () => {
  const { tracker } = (await ben.ask('mutation { launchTracker(input: { track: ["gull"] }) { tracker { id } } }')).launchTracker;
  await importerFor(system, 'cyd').post('old gull', '2010');
  await cyd.post('new gull');
  const tracked = async () => textsOf((await ask(ben, `tracker(id: "${tracker.id}") { messages { ${edges} } }`)).messages.edges);
  await eventually(async () => (await tracked()).includes('new gull'), 'the tracker');
  expect(await tracked()).toEqual(['new gull']);
});

test('verify and a replay agree with the live tables', async () => {
  const job = { signal: new AbortController().signal, report: () => undefined };
  const { log, readSide } = system.node;
  expect(await verifySystem({ log, database: readSide!.database }, { sample: { users: 100, seed: 1 } }, job)).toMatchObject({
    sound: true,
  });
  expect(JSON.stringify(await system.runOperation({ job: 'replay', arguments: {} }, job))).not.toMatch(/"outcome":"(?!equal)/);
  expect(textsOf((await profile('first: 20')).edges)).toEqual(newestFirst);
});
