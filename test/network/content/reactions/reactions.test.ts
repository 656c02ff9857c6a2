import { afterEach, expect, test } from 'vitest';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { networkProjection } from '../../../../src/network/tables.ts';
import { replay } from '../../../../src/projections/replay/replay.ts';
import { gql } from '../../../support/graphql-client.ts';
import { requestAsApp } from '../../../support/oauth-app.ts';
import { useProduct, type Customer } from '../../../support/product.ts';
import { serverKey } from '../../../support/server-api.ts';

const product = useProduct();
const defaults = ['❤️', '👍', '😂', '🎉', '😮', '😢'];

const setEmojis =
  'mutation ($emojis: [String!]!) { it: setReactionEmojis(emojis: $emojis) { about { reactionEmojis } userErrors { code message field } } }';

async function offer(emojis: readonly string[]) {
  const { about, userErrors } = (await gql(product.url, setEmojis, { emojis }, serverKey)).it;
  await expect.poll(async () => (await gql(product.system.urls[1], '{ about { reactionEmojis } }')).about).toEqual(about);
  return { offered: about.reactionEmojis, userErrors };
}
afterEach(() => offer(defaults));

async function react(user: Customer, id: string, emoji?: string, commandId?: string) {
  const document = 'mutation ($input: LikeInput!) { like(input: $input) { post { viewerReaction } userErrors { code message field } } }';
  const { post, userErrors } = (await user.ask(document, { input: { id, emoji, commandId } })).like;
  return userErrors[0] ?? post.viewerReaction;
}

async function read(user: Customer, id: string, fields: string) {
  await product.system.caughtUp();
  return (await user.ask(`{ post(id: "${id}") { ${fields} } }`)).post;
}

async function totalsOf(user: Customer, id: string): Promise<string> {
  const { likeCount, reactions } = await read(user, id, 'likeCount reactions { emoji count }');
  return `${likeCount}: ${reactions.map(({ emoji, count }: { emoji: string; count: number }) => emoji + count).join(' ')}`;
}

/** Reads one liker per page. */
async function likersOf(user: Customer, id: string, emoji?: string): Promise<string[]> {
  const ids: string[] = [];
  for (let after: string | null = null; ;) {
    const args: string = `first: 1 after: ${JSON.stringify(after)} emoji: ${JSON.stringify(emoji ?? null)}`;
    const { edges, pageInfo } = (await read(user, id, `likedBy(${args}) { edges { node { id } } pageInfo { hasNextPage endCursor } }`))
      .likedBy;
    ids.push(...edges.map(({ node }: { node: { id: string } }) => node.id));
    if (!pageInfo.hasNextPage) return ids;
    after = pageInfo.endCursor;
  }
}

async function setUp() {
  const [ann, ben, cyd, dan] = [await product.customer(), await product.customer(), await product.customer(), await product.customer()];
  return { ann, ben, cyd, dan, id: (await ann.post('Soup')).id };
}

test('a reaction is a like with an emoji, on a site without any setting', { tags: 'journey' }, async () => {
  const { ann, ben, cyd, dan, id } = await setUp();
  expect((await ann.ask('{ about { reactionEmojis } }')).about.reactionEmojis).toEqual(defaults);
  expect(await totalsOf(ann, id)).toBe('0: ');
  expect([await react(ben, id, '👍🏽'), await react(cyd, id), await react(dan, id, '👍')]).toEqual(['👍', '❤️', '👍']);
  expect(await totalsOf(ann, id)).toBe('3: 👍2 ❤️1');
  expect(await read(ann, id, 'viewerLikes viewerReaction')).toEqual({ viewerLikes: false, viewerReaction: null });
  expect(await likersOf(ann, id, '👍')).toEqual([dan.id, ben.id]);
  expect(await likersOf(ann, id, '❤️')).toEqual([cyd.id]);
  expect(await react(ben, id, '❤')).toBe('❤️');
  await dan.act('unlike', `id: "${id}"`);
  expect(await totalsOf(ann, id)).toBe('2: ❤️2');
  expect(await react(dan, id)).toBe('❤️');
});

test('a user can take back their reactions to a post that they can no longer see, and nobody else learns that it exists', async () => {
  const { ann, ben, cyd, id } = await setUp();
  const undo = (user: Customer, mutation: string) => user.act(mutation, `id: "${id}"`);
  await react(ben, id, '👍');
  for (const mutation of ['repost', 'bookmark']) await ben.act(mutation, `id: "${id}"`);
  for (const user of [ben, cyd]) await ann.act('block', `handle: "${user.handle}"`);
  await product.system.caughtUp();
  for (const mutation of ['unlike', 'removeBookmark'])
    expect([await undo(ben, mutation), await undo(cyd, mutation)]).toEqual([undefined, 'post-not-found']);
  await undo(ben, 'undoRepost');
  expect(await read(ann, id, 'likeCount repostCount')).toEqual({ likeCount: 0, repostCount: 0 });
});

test('changing the emoji neither moves the like nor notifies again', async () => {
  const { ann, ben, cyd, id } = await setUp();
  const readFeed = await product.watchFeed();
  await react(ben, id, '😂');
  await react(cyd, id, '🎉');
  await product.system.caughtUp();
  const notifications = () => ann.ask('{ notifications { edges { cursor } } }');
  const before = await notifications();
  expect(await readFeed()).toHaveLength(2);
  await react(ben, id, '🎉');
  expect(await likersOf(ann, id)).toEqual([cyd.id, ben.id]);
  expect(await likersOf(ann, id, '🎉')).toEqual([cyd.id, ben.id]);
  expect(await notifications()).toEqual(before);
  expect(await readFeed()).toEqual([]);
});

test('a like without an emoji keeps the existing one, and Mastodon apps see a favourite', async () => {
  const { ben, id } = await setUp();
  await react(ben, id, '😮');
  expect(await react(ben, id)).toBe('😮');
  const asApp = async (line: string) => (await requestAsApp(product.url, line, ben.token)).body;
  const [status] = await asApp('GET /api/v1/favourites');
  expect(status).toMatchObject({ favourited: true, favourites_count: 1 });
  await asApp(`POST /api/v1/statuses/${status.id}/favourite`);
  expect(await totalsOf(ben, id)).toBe('1: 😮1');
  await asApp(`POST /api/v1/statuses/${status.id}/unfavourite`);
  expect(await totalsOf(ben, id)).toBe('0: ');
});

test('a retry does not bring back an earlier emoji, and cannot name another', async () => {
  const { ben, id } = await setUp();
  await react(ben, id, '😮', 'first');
  await react(ben, id, '👍');
  await react(ben, id, '😮', 'first');
  expect(await react(ben, id, '🎉', 'first')).toMatchObject({ code: 'command-id-reused' });
  expect(await totalsOf(ben, id)).toBe('1: 👍1');
});

test('an emoji that the site does not offer is refused with the list, and changes nothing', async () => {
  const { ben, id } = await setUp();
  await react(ben, id, '👍');
  const message = `This site does not offer that emoji. Choose one of these: ${defaults.join(' ')}`;
  for (const emoji of ['💩', '', 'like', '👍👍'])
    expect(await react(ben, id, emoji)).toEqual({ code: 'emoji-not-allowed', message, field: ['input', 'emoji'] });
  await expect(likersOf(ben, id, '💩')).rejects.toThrow(message);
  expect(await totalsOf(ben, id)).toBe('1: 👍1');
});

test('an emoji that has left the list is a heart until it returns', async () => {
  const { ann, ben, cyd, dan, id } = await setUp();
  for (const [user, emoji] of [
    [ben, '😢'],
    [cyd, '❤️'],
    [dan, '😂'],
  ] as const)
    await react(user, id, emoji);
  const timeline = async () =>
    (await ann.ask('{ homeTimeline { edges { node { id text reactions { emoji } } } } }')).homeTimeline.edges[0].node;
  for (let round = 0; round < 3; round++) await timeline();
  expect((await offer([])).offered).toEqual(['❤️']);
  expect((await timeline()).reactions).toEqual([{ emoji: '❤️' }]);
  expect(await totalsOf(ann, id)).toBe('3: ❤️3');
  expect(await read(ben, id, 'viewerReaction')).toEqual({ viewerReaction: '❤️' });
  expect(await likersOf(ann, id, '❤️')).toEqual([dan.id, cyd.id, ben.id]);
  await offer(['😢']);
  expect(await totalsOf(ann, id)).toBe('3: ❤️2 😢1');
});

test('only operators set the list, which has at most 20 emoji', async () => {
  const ann = await product.customer();
  await expect(ann.ask(setEmojis, { emojis: [] })).rejects.toThrow('FORBIDDEN');
  expect((await offer(['👍🏿', '☺', '❤️', '👍'])).offered).toEqual(['❤️', '👍', '☺️']);
  const faces = Array.from({ length: 20 }, (_, index) => String.fromCodePoint(0x1f600 + index));
  expect((await offer(faces.slice(1))).offered).toHaveLength(20);
  for (const [emojis, code, text] of [
    [faces, 'too-many-emojis', 'at most 20'],
    [['👍', ':blob:'], 'invalid-emoji', '":blob:"'],
  ] as const)
    expect(await offer(emojis)).toEqual({
      offered: ['❤️', ...faces.slice(1)],
      userErrors: [{ code, message: expect.stringContaining(text), field: ['emojis'] }],
    });
});

test('a block prevents a change and hides the liker, but leaves the totals', async () => {
  const { ann, ben, cyd, id } = await setUp();
  for (const user of [ben, cyd]) await react(user, id, '👍');
  await ann.act('block', `handle: "${ben.handle}"`);
  await product.system.caughtUp();
  expect(await react(ben, id, '😂')).toHaveProperty('code');
  expect(await likersOf(ann, id, '👍')).toEqual([cyd.id]);
  expect(await totalsOf(ann, id)).toBe('2: 👍2');
});

test('the event feed has the emoji', async () => {
  const { ben, id } = await setUp();
  for (const emoji of [undefined, '👍🏻']) await react(ben, id, emoji);
  const emojis = [];
  for await (const event of product.server.events({ types: ['like.created'], follow: false }))
    if (event.type === 'like.created' && event.data.postId === id) emojis.push(event.data.emoji);
  expect(emojis).toEqual([undefined, '👍']);
});

test('deleting an account or a post leaves no total behind, and a replay produces the same tables', async () => {
  const { ann, ben, cyd, id } = await setUp();
  const other = (await ann.post('Stew')).id;
  for (const [user, post, emoji] of [
    [ben, id, '😂'],
    [cyd, id, '🎉'],
    [cyd, other, '👍'],
  ] as const)
    await react(user, post, emoji);
  await product.server.request(`mutation { deleteUser(input: { externalId: "${ben.externalId}" }) { position } }`);
  await ann.act('deletePost', `id: "${other}"`);
  await expect.poll(() => totalsOf(ann, id)).toBe('1: 🎉1');
  const { log, readSide } = product.system.node;
  const { database } = readSide!;
  const text = `select emoji from ${networkProjection.schema}.reaction_totals where post_id in ($1, $2)`;
  expect(await database.query({ text, values: [id, other] })).toEqual([{ emoji: '🎉' }]);
  await expect.poll(() => database.query({ text: `select from ${networkProjection.schema}.absences where state = 'leaving'` })).toEqual([]);
  const report = await replay({ log, database, clock: systemClock, logger: silentLogger, projections: [networkProjection] });
  expect(report.projections).toMatchObject([{ outcome: 'equal' }]);
});
