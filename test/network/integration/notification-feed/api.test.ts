import { expect, test } from 'vitest';
import { readNotificationPage, useProduct, type Customer, statusOf } from '../../../support/product.ts';
import { eventually } from '../../../support/wait-for.ts';

const product = useProduct();
const pair = async () => [await product.customer({ name: 'José', data: { username: 'josé' } }), await product.customer()] as const;
const summary = (items: readonly { kind: string; userId: string }[]) => items.map(({ kind, userId }) => [kind, userId]);

async function sendMessage(from: Customer, to: Customer, text: string): Promise<void> {
  expect(await from.act('sendMessage', `to: ["${to.id}"], text: "${text}"`)).toBeUndefined();
}

test('the feed has what users see in their own lists, with the ids of the product', { tags: 'journey' }, async () => {
  const [jose, ben] = await pair();
  const read = await product.watchFeed();
  const { id } = await ben.post('Hello');
  await jose.act('follow', `handle: "${ben.id}"`);
  await jose.act('setFollowOptions', `handle: "${ben.id}", notify: true`);
  await jose.act('like', `id: "${id}"`);
  await jose.act('repost', `id: "${id}"`);
  await jose.post('Hi', { inReplyTo: id });
  await jose.post('Look', { mentions: [ben.id] });
  await ben.act('editPost', `id: "${id}", text: "Hello again"`);
  await ben.post('News');
  const items = await read();
  expect(summary(items)).toEqual([
    ...['FOLLOW', 'LIKE', 'REPOST', 'REPLY', 'MENTION'].map((kind) => [kind, ben.id]),
    ['EDIT', jose.id],
    ['POST', jose.id],
  ]);
  expect(items[1]).toEqual({
    emoji: '❤️',
    id: expect.any(String),
    kind: 'LIKE',
    time: expect.stringMatching(/Z$/),
    position: expect.any(String),
    userId: ben.id,
    externalId: ben.externalId,
    actor: { id: jose.id, externalId: jose.externalId, name: 'José', data: { username: 'josé' } },
    notificationId: expect.any(String),
    postId: id,
    conversationId: null,
    record: null,
  });
  const { notifications } = await ben.viaServer.request('{ notifications { edges { node { id } } } }');
  expect(notifications.edges.toReversed()).toEqual(items.slice(0, 5).map(({ notificationId }) => ({ node: { id: notificationId } })));
});

test('blocks, mutes, muted words and undoing leave a notification out, and liking again adds none', async () => {
  const [jose, ben] = await pair();
  const [muted, blocked, fickle] = [await product.customer(), await product.customer(), await product.customer()];
  const { id } = await ben.post('Hello');
  await ben.act('mute', `handle: "${muted.id}"`);
  await ben.act('muteWord', 'word: "spoiler"');
  const read = await product.watchFeed();
  for (const each of [muted, blocked, fickle, jose]) await each.act('like', `id: "${id}"`);
  await jose.post('A spoiler', { inReplyTo: id });
  await ben.act('block', `handle: "${blocked.id}"`);
  await fickle.act('unlike', `id: "${id}"`);
  expect((await read()).map(({ actor }) => actor.id)).toEqual([jose.id]);
  await jose.act('unlike', `id: "${id}"`);
  await jose.act('like', `id: "${id}"`);
  expect(await read()).toEqual([]);
});

test('a block counts as soon as it is acknowledged, even while the read model is behind', async () => {
  const [jose, ben] = await pair();
  const { id } = await ben.post('Hello');
  const read = await product.watchFeed();
  await jose.act('like', `id: "${id}"`);
  await product.system.caughtUp();
  const { database, caughtUp } = product.system.services;
  const { reading } = await database.transaction({}, async (session) => {
    await session.query({ text: 'lock table starling.checkpoints in exclusive mode' });
    await ben.act('block', `handle: "${jose.id}"`);
    const request = read();
    await eventually(() => caughtUp.hasWaiters('network'), 'the feed waits for the read model');
    return { reading: request };
  });
  expect(await reading).toEqual([]);
});

test('a direct message appears without its text, unless it is a request', async () => {
  const [jose, ben] = await pair();
  const stranger = await product.customer();
  await ben.act('follow', `handle: "${jose.id}"`);
  const read = await product.watchFeed();
  await sendMessage(stranger, ben, 'a request');
  await sendMessage(jose, ben, 'a secret');
  const items = await read();
  expect(items).toMatchObject([
    { kind: 'MESSAGE', userId: ben.id, actor: { id: jose.id }, conversationId: expect.any(String), notificationId: null },
  ]);
  expect(JSON.stringify(items)).not.toContain('secret');
});

test.each([1, 2, 3])('pages of %d stop inside a post that notifies many users, without a gap or a repetition', async (limit) => {
  const author = await product.customer();
  const fans = await Promise.all(Array.from({ length: 5 }, () => product.customer()));
  for (const fan of fans) {
    await fan.act('follow', `handle: "${author.id}"`);
    await fan.act('setFollowOptions', `handle: "${author.id}", notify: true`);
  }
  const [mentioned, hidden] = [await product.customer(), fans.pop()!];
  await hidden.act('mute', `handle: "${author.id}"`);
  let page = await readNotificationPage(product.url, 'after=now');
  const posts = [await author.post('One', { mentions: [mentioned.id, fans[0]!.id] }), await author.post('Two')];
  const items = [];
  do {
    page = await readNotificationPage(product.system.urls[items.length % 2]!, `after=${page.next}&limit=${limit}`);
    expect(page.notifications.length).toBeLessThanOrEqual(limit);
    items.push(...page.notifications);
  } while (page.hasMore);
  const idsOf = (users: readonly Customer[]) => users.map(({ id }) => id).toSorted();
  expect(items.map(({ postId, userId }) => [postId, userId])).toEqual([
    ...idsOf([mentioned, ...fans]).map((id) => [posts[0]!.id, id]),
    ...idsOf(fans).map((id) => [posts[1]!.id, id]),
  ]);
  expect((await readNotificationPage(product.url, `after=${items[1]!.id}`)).notifications).toEqual(items.slice(2));
});

test('a request waits for the next notification', async () => {
  const [jose, ben] = await pair();
  const { next } = await readNotificationPage(product.url, 'after=now');
  const waiting = readNotificationPage(product.url, `after=${next}&wait=50`);
  await jose.post('This notifies nobody');
  await jose.act('follow', `handle: "${ben.id}"`);
  expect(summary((await waiting).notifications)).toEqual([['FOLLOW', ben.id]]);
});

test('it needs the server key and a cursor of this feed', async () => {
  const { token } = await product.customer();
  const { next } = await readNotificationPage(product.url, 'after=now');
  const codeOf = async (query: string, key?: string) => (await readNotificationPage(product.url, query, key)).error?.code;
  expect(await codeOf('', token)).toBe('FORBIDDEN');
  expect(await statusOf(product.url, 'GET /events/notifications')).toBe(401);
  expect(await codeOf(`after=${next.split('.')[0]}`)).toBe('CURSOR_INVALID');
  expect(await codeOf(`after=${next.replace(/.\./, (end) => (end === '0.' ? '1.' : '0.'))}`)).toBe('CURSOR_INVALID');
  expect(await codeOf('limit=1001')).toBe('BAD_USER_INPUT');
  expect(await codeOf('types=LIKE')).toBe('BAD_USER_INPUT');
});
