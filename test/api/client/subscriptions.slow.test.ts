import { expect, onTestFinished, test, vi } from 'vitest';
import { bufferedEventsMax, pingIntervalMs } from '../../../client/src/limits.ts';
import type { Subscription } from '../../../client/src/types.ts';
import { parseLogId } from '../../../src/events/ids.ts';
import { formatPosition, parsePosition } from '../../../src/events/position.ts';
import { eventually } from '../../support/wait-for.ts';
import { openClient, post, useSystem } from './fixture.ts';

const setUp = useSystem({ rates: 'off' });
const home = 'subscription ($since: Position) { edge: homeTimeline(since: $since) { node { text } } }';

async function take(subscription: Subscription<unknown>, count: number): Promise<unknown[]> {
  const texts = [];
  while (texts.length < count) texts.push(/"text":"(.*?)"/.exec(JSON.stringify(await subscription.next()))?.[1]);
  return texts;
}

test.for([
  'subscription { ...F } fragment F on Subscription { edge: publicTimeline { node { text } } }',
  'subscription { homeTimelineChanges { ... on PostAdded { edge { node { text } } } } }',
  home,
])('resumes before and after the first event, on either gateway: %s', async (document) => {
  const { client, proxy, system } = await setUp();
  await post(client, 'before');
  const posts = client.subscribe(document, { since: client.position });
  await posts.ready;
  await proxy.withoutSockets(() => post(client, 'one'));
  expect(await take(posts, 1)).toEqual(['one']);
  proxy.target = system.urls[1];
  await proxy.withoutSockets(() => post(client, 'two'));
  await post(client, 'three');
  expect(await take(posts, 2)).toEqual(['two', 'three']);
});

test('resumes a tracker before and after its first match', async () => {
  const { client, proxy } = await setUp();
  const { launchTracker } = await client.request('mutation { launchTracker(input: { track: "heron" }) { tracker { id } } }');
  const matches = client.subscribe('subscription ($id: ID!) { trackedMessages(trackerId: $id) { node { text } } }', launchTracker.tracker);
  await matches.ready;
  for (const text of ['one heron', 'another heron']) {
    await proxy.withoutSockets(() => post(client, text));
    expect(await take(matches, 1)).toEqual([text]);
  }
});

test("continues a tracker from a page's position or cursor, and from its first match for a position of the log", async () => {
  const { client } = await setUp();
  const { launchTracker } = await client.request('mutation { launchTracker(input: { track: "wren" }) { tracker { id } } }');
  const page = 'query ($id: ID!) { tracker(id: $id) { amount messages(first: 1) { pageInfo { position startCursor } } } }';
  const read = async () => (await client.request(page, launchTracker.tracker)).tracker;
  async function pageInfoWith(amount: number) {
    await eventually(async () => (await read()).amount === amount, `${amount} matches are stored`);
    return (await read()).messages.pageInfo;
  }
  const empty = await pageInfoWith(0);
  await post(client, 'first wren');
  const { position, startCursor } = await pageInfoWith(1);
  await post(client, 'second wren');
  await pageInfoWith(2);

  const matches = `subscription ($id: ID!, $after: String, $since: Position) {
    trackedMessages(trackerId: $id, after: $after, since: $since) { node { text } } }`;
  const from = (start: object) => client.subscribe(matches, { ...launchTracker.tracker, ...start });
  expect(await take(from({ since: position }), 1)).toEqual(['second wren']);
  expect(await take(from({ after: startCursor }), 1)).toEqual(['second wren']);
  expect(await take(from({ since: empty.position }), 2)).toEqual(['first wren', 'second wren']);
  expect(await take(from({ since: client.position }), 2)).toEqual(['first wren', 'second wren']);
});

test('calls onReset for a position of a restored log, and throws without it', async () => {
  const { client } = await setUp();
  await post(client, 'before');
  const since = formatPosition({ ...parsePosition(client.position!)!, logId: parseLogId('0190a3c2-0000-7000-8000-000000000000')! });
  await expect(client.subscribe(home, { since }).next()).rejects.toMatchObject({ code: 'CURSOR_INVALID' });
  expect(await take(client.subscribe(home, { since }, { onReset: () => post(client, 'during') }), 1)).toEqual(['during']);
});

test('reports the interruption of a subscription that cannot resume', async () => {
  const { client, proxy } = await setUp();
  const document = 'subscription { standingChanges { unread } }';
  const [handled, unhandled] = [
    client.subscribe(document, {}, { onReset: () => Promise.reject(new Error('reset')) }),
    client.subscribe(document),
  ];
  await Promise.all([handled.ready, unhandled.ready]);
  await proxy.withoutSockets(() => undefined);
  await expect(take(handled, 5)).rejects.toThrow('reset');
  await expect(take(unhandled, 5)).rejects.toMatchObject({ code: 'CANNOT_RESUME' });
});

test('replaces a socket that has gone silent', async () => {
  const { client, proxy } = await setUp();
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const onConnectionChange = vi.fn<(isConnected: boolean) => void>();
  const posts = client.subscribe(home, {}, { onConnectionChange });
  await posts.ready;
  proxy.stallSockets();
  await post(client, 'one');
  vi.advanceTimersByTime(2 * pingIntervalMs);
  expect(await take(posts, 1)).toEqual(['one']);
  expect(onConnectionChange.mock.calls.flat()).toEqual([true, false, true]);
});

test('pauses while its buffer is full, and loses nothing', async () => {
  const { client, proxy } = await setUp();
  const posts = client.subscribe(home);
  await posts.ready;
  const texts = Array.from({ length: bufferedEventsMax + 10 }, (_, index) => `p${index}`);
  const fields = texts.map((text) => `${text}: createPost(input: { text: "${text}" }) { position }`);
  while (fields.length > 0) await client.request(`mutation { ${fields.splice(0, 10).join(' ')} }`);
  await expect.poll(proxy.openSockets).toBe(0);
  expect(await take(posts, texts.length)).toEqual(texts);
});

test('subscriptions share a socket, and end on return(), an abort or close()', async () => {
  const { client, proxy } = await setUp();
  const controller = new AbortController();
  const all = [client.subscribe(home), client.subscribe(home, {}, { signal: controller.signal }), client.subscribe(home)];
  await Promise.all(all.map(({ ready }) => ready));
  expect(proxy.openSockets()).toBe(1);
  for (const [index, end] of [() => void all[0]!.return!(), () => controller.abort(), () => client.close()].entries()) {
    const pending = all[index]!.next();
    end();
    expect(await pending).toEqual({ done: true });
  }
  await expect.poll(proxy.openSockets).toBe(0);
});

test('fails for an invalid document, a wrong token or an unreachable server', async () => {
  const { client, proxy } = await setUp();
  await expect(client.subscribe('subscription { nothing }').ready).rejects.toMatchObject({ code: 'BAD_USER_INPUT' });
  for (const token of ['wrong', () => 'wrong'])
    await expect(openClient({ url: proxy.url, token }).subscribe(home).next()).rejects.toMatchObject({ code: 'UNAUTHENTICATED' });
  proxy.acceptsSockets = false;
  await expect(openClient({ url: proxy.url, retries: 1 }).subscribe(home).next()).rejects.toMatchObject({ code: 'NETWORK_ERROR' });
});

test('watches a growing list of posts, and learns what happened while it was offline', async () => {
  const { client, proxy, system } = await setUp();
  const [first, second] = [await post(client, 'one'), await post(client, 'two')];
  const watch = client.watchPosts('subscription ($ids: [ID!]!) { postStates(ids: $ids) { id post { text } } }', { ids: [first] });
  const next = async () => (await watch.next()).value.postStates;
  expect(await next()).toEqual([{ id: first, post: { text: 'one' } }]);
  watch.setIds([first, second]);
  expect(await next()).toEqual([{ id: second, post: { text: 'two' } }]);
  watch.setIds([second]);
  proxy.target = system.urls[1];
  await proxy.withoutSockets(() => client.request(`mutation { deletePost(input: { id: "${second}" }) { position } }`));
  expect(await next()).toEqual([{ id: second, post: null }]);

  // This takes more steps than a socket can have subscriptions.
  const ids: string[] = [];
  const received = new Set<string>();
  while (ids.length < 1_000) {
    ids.push(...Array.from({ length: 10 }, (_, index) => String(ids.length + index)));
    watch.setIds(ids);
    while (!ids.every((id) => received.has(id))) for (const { id } of await next()) received.add(id);
  }
  expect(() => watch.setIds([...ids, first])).toThrow('at most 1000');
  client.close();
  expect((await watch.next()).done).toBe(true);
});

/** A post costs about 70 for each of these lists. */
const costlyStates = (lists: number) => {
  const pins = Array.from({ length: lists }, (_, index) => `pins${index}: pinnedPosts(first: 5) { id text createdAt likeCount }`);
  return `subscription ($ids: [ID!]!) { postStates(ids: $ids) { id post { author { ${pins.join(' ')} } } } }`;
};
const numberedIds = (length: number) => Array.from({ length }, (_, index) => String(index));

test.for([20, 1_000])('watches 1,000 posts that are too complex for full subscriptions, added %i at a time', async (step) => {
  const { client } = await setUp();
  const watch = client.watchPosts(costlyStates(8), { ids: [] });
  const received = new Set<string>();
  for (let count = step; count <= 1_000; count += step) {
    watch.setIds(numberedIds(count));
    while (received.size < count) for (const { id } of (await watch.next()).value.postStates) received.add(id);
  }
  expect(received.size).toBe(1_000);
});

test('watching posts fails if they cannot fit in a socket, or if even one is too complex', async () => {
  const { client } = await setUp();
  await expect(client.watchPosts(costlyStates(20), { ids: numberedIds(1_000) }).next()).rejects.toThrow('too complex for 1000 posts');
  const nested = 'followers(first: 100) { edges { node { followers(first: 100) { edges { node { id } } } } } }';
  const document = `subscription ($ids: [ID!]!) { postStates(ids: $ids) { post { author { ${nested} } } } }`;
  await expect(client.watchPosts(document, { ids: numberedIds(3) }).next()).rejects.toThrow('The query complexity is');
});

test('watching posts fails with the error of its document', async () => {
  const { client } = await setUp();
  const watch = client.watchPosts('subscription ($ids: [ID!]!) { postStates(ids: $ids) { nonsense } }', { ids: ['1'] });
  await expect(watch.next()).rejects.toThrow('nonsense');
});
