import { describe, expect, test, vi } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { gqlResponse } from '../../../support/graphql-client.ts';
import { useModeratedSite, type Member } from '../../../support/moderated-site.ts';

const { site, join, decide } = useModeratedSite({ secondGateway: true });

const orders = ['NEWEST', 'OLDEST', 'BEST'] as const;
type Order = (typeof orders)[number];

interface Range {
  readonly first?: number;
  readonly after?: string | null;
  readonly gateway?: 0 | 1;
}

const repliesQuery = `query ($id: ID!, $order: ReplyOrder, $first: Int, $after: String) { post(id: $id) {
  replies(order: $order, first: $first, after: $after) { edges { node { text } } pageInfo { hasNextPage hasPreviousPage endCursor } } } }`;

/** Creates a post with a reply for each word of `texts`, all by one other user. */
async function startThread(texts: string) {
  const [author, replier] = await Promise.all([join(), join()]);
  const { id } = await author.post('Question');
  const ids: Record<string, string> = {};
  const reply = async (user: Member, text: string, more: object = {}) =>
    void (ids[text] = (await user.post(text, { inReplyTo: id, ...more })).id);
  for (const text of texts.split(' ')) await reply(replier, text);

  async function request(viewer: Member | null, order: Order | null | undefined, { gateway = 0, ...range }: Range = {}) {
    await site.system.caughtUp();
    return gqlResponse(site.system.urls[gateway], repliesQuery, { id, order, ...range }, viewer?.token);
  }
  async function page(...args: Parameters<typeof request>) {
    const { data, errors } = await request(...args);
    expect(errors).toEqual([]);
    const { edges, pageInfo } = data.post.replies;
    return { texts: edges.map(({ node }: { node: { text: string } }) => node.text).join(' '), ...pageInfo };
  }
  /** Reads pages of two from alternating gateways, and calls `between` after each but the last. */
  async function readAll(viewer: Member | null, order: Order, between?: (number: number) => Promise<unknown>): Promise<string> {
    const pages = [await page(viewer, order, { first: 2 })];
    while (pages.at(-1).hasNextPage) {
      await between?.(pages.length);
      pages.push(await page(viewer, order, { first: 2, after: pages.at(-1).endCursor, gateway: pages.length % 2 === 0 ? 0 : 1 }));
    }
    return pages.map((each) => each.texts).join(' ');
  }
  async function react(mutation: 'like' | 'repost', text: string, ...users: readonly Member[]): Promise<void> {
    for (const user of users) expect(await user.act(mutation, `id: "${ids[text]}"`)).toBe('ok');
  }
  return { id, ids, author, replier, reply, react, request, page, readAll };
}

test('replies are newest first by default, and can be read oldest first', async () => {
  const { page, readAll } = await startThread('a b c d e');
  const newest = await page(null, 'NEWEST');
  expect(newest.texts).toBe('e d c b a');
  for (const order of [undefined, null]) expect(await page(null, order)).toEqual(newest);
  const start = await page(null, 'OLDEST', { first: 3 });
  expect(start).toMatchObject({ texts: 'a b c', hasNextPage: true, hasPreviousPage: false });
  const end = await page(null, 'OLDEST', { first: 2, after: start.endCursor });
  expect(end).toMatchObject({ texts: 'd e', hasNextPage: false, hasPreviousPage: true });
  expect(await readAll(null, 'BEST')).toBe('a b c d e');
});

test('every order accepts the same page sizes, and only its own cursors', async () => {
  const [{ page, request }, other] = await Promise.all([startThread('a b'), startThread('c')]);
  const codeOf = async (response: ReturnType<typeof request>) => (await response).errors[0]?.extensions?.code;
  for (const order of orders) {
    expect(await page(null, order, { first: 0 })).toMatchObject({ texts: '', hasNextPage: true, endCursor: null });
    expect(await page(null, order, { first: 100 })).toMatchObject({ hasNextPage: false });
    expect(await codeOf(request(null, order, { first: 101 }))).toBe('BAD_USER_INPUT');
    const { endCursor: after } = await page(null, order, { first: 1 });
    for (const each of orders) expect(await codeOf(request(null, each, { after }))).toBe(each === order ? undefined : 'CURSOR_INVALID');
    expect(await codeOf(other.request(null, order, { after }))).toBe('CURSOR_INVALID');
  }
});

test('the oldest replies of several posts are read with one statement', async () => {
  const threads = await Promise.all([startThread('a b'), startThread('c d')]);
  const ids = threads.map(({ id }) => id);
  await site.system.caughtUp();
  const query = vi.spyOn(site.system.node.readSide!.database, 'query');
  const document = 'query ($ids: [ID!]!) { posts(ids: $ids) { replies(order: OLDEST, first: 1) { edges { node { text } } } } }';
  const { posts } = await threads[0].author.ask(document, { ids });
  const statements = query.mock.calls.filter(([{ name }]) => name?.startsWith('replies last'));
  query.mockRestore();
  expect(posts).toEqual(['a', 'c'].map((text) => ({ replies: { edges: [{ node: { text } }] } })));
  expect(statements).toHaveLength(1);
});

test('every order has the same replies for a viewer', async () => {
  const { ids, author, replier, reply, react, readAll } = await startThread('a deleted');
  const [reader, muted, blocker, suspended, friend] = await Promise.all([join(), join(), join(), join(), join()]);
  await reply(muted, 'muted');
  await reply(blocker, 'blocker');
  await reply(suspended, 'suspended');
  await reply(friend, 'followers', { visibility: 'FOLLOWERS' });
  for (const text of Object.keys(ids)) await react('like', text, author);
  await reply(blocker, 'unranked');
  await reply(replier, 'z');
  await replier.act('deletePost', `id: "${ids['deleted']}"`);
  await reader.act('mute', `handle: "${muted.handle}"`);
  await blocker.act('block', `handle: "${reader.handle}"`);
  await decide(site.mod, suspended, 'SUSPEND');
  const expected = [
    [reader, 'a muted z'],
    [null, 'a blocker muted unranked z'],
    [author, 'a blocker followers muted unranked z'],
  ] as const;
  for (const [viewer, texts] of expected)
    for (const order of orders) expect((await readAll(viewer, order)).split(' ').toSorted().join(' '), order).toBe(texts);
});

describe('BEST', () => {
  test('lists the replies with the most likes, reposts and replies, and then the others from the oldest', async () => {
    const { ids, reply, react, readAll } = await startThread('a b c d e f');
    const [one, two, three] = await Promise.all([join(), join(), join()]);
    await react('like', 'e', one, two, three);
    await react('repost', 'd', one);
    await reply(two, 'nested', { inReplyTo: ids['d'] });
    await react('like', 'nested', one, three);
    await react('like', 'f', one);
    await react('like', 'b', one);
    expect(await readAll(null, 'BEST')).toBe('e d b f a c');
  });

  test("starts with the author's continuation and the viewer's own replies, and lists each once", async () => {
    const { author, reply, react, readAll } = await startThread('a liked');
    const [reader, fan] = await Promise.all([join(), join()]);
    await reply(reader, 'mine', { visibility: 'FOLLOWERS' });
    for (const text of ['part2', 'part3']) await reply(author, text);
    await reply(reader, 'again');
    for (const text of ['liked', 'part3', 'again']) await react('like', text, fan);
    expect(await readAll(reader, 'BEST')).toBe('part2 part3 mine again liked a');
    expect(await readAll(author, 'BEST')).toBe('part2 part3 liked again a mine');
    expect(await readAll(null, 'BEST')).toBe('part2 part3 liked again a');
  });

  test("lifts only the author's first replies and the viewer's latest", async () => {
    const { author, reply, react, readAll } = await startThread('liked');
    const reader = await join();
    const numbered = (name: string) => Array.from({ length: limits.leadingRepliesMax + 1 }, (_, number) => name + number);
    const [parts, own] = [numbered('part'), numbered('own')];
    for (const text of parts) await reply(author, text);
    for (const text of own) await reply(reader, text);
    await react('like', 'liked', reader);
    expect((await readAll(reader, 'BEST')).split(' ')).toEqual([...parts.slice(0, -1), ...own.slice(1), 'liked', parts.at(-1), own[0]]);
  });

  test('moves nothing if the viewer or the author replies between two pages', async () => {
    const { author, reply, readAll } = await startThread('a b c');
    const reader = await join();
    await reply(reader, 'mine');
    const changes = [() => reply(reader, 'again'), () => reply(author, 'part2')];
    expect(await readAll(reader, 'BEST', async (number) => changes[number - 1]?.())).toBe('mine a b c again part2');
    expect(await readAll(reader, 'BEST')).toBe('part2 mine again a b c');
  });

  test('repeats and skips nothing while likes and replies arrive, on two gateways', async () => {
    const { ids, replier, reply, react, readAll } = await startThread('a b c d e f g');
    const [reader, one, two, three] = await Promise.all([join(), join(), join(), join()]);
    await react('like', 'g', one, two);
    for (const text of ['c', 'd', 'e']) await react('like', text, one);
    const changes = [
      async () => {
        await react('like', 'f', one, two, three);
        await react('like', 'e', two, three);
        for (const user of [one, two]) await user.act('unlike', `id: "${ids['g']}"`);
      },
      async () => {
        await reply(replier, 'h');
        await react('like', 'h', one, two);
      },
      () => react('like', 'a', one),
    ];
    expect(await readAll(reader, 'BEST', async (number) => changes[number - 1]?.())).toBe('g c d e a b f h');
    expect(await readAll(reader, 'BEST'), 'a refresh ranks again').toBe('e f h a c d b g');
  });

  test('omits a ranked reply that the viewer can no longer see on a later page', async () => {
    const { ids, author, replier, reply, react, readAll } = await startThread('a b c d');
    const [reader, blocker] = await Promise.all([join(), join()]);
    await reply(blocker, 'blocker');
    for (const text of ['a', 'b', 'c', 'blocker']) await react('like', text, author);
    const hide = () => Promise.all([replier.act('deletePost', `id: "${ids['c']}"`), blocker.act('block', `handle: "${reader.handle}"`)]);
    expect(await readAll(reader, 'BEST', hide)).toBe('a b d');
  });

  test("is not lifted by limited and suspended accounts, or by a reply's own author", async () => {
    const { ids, replier, reply, react, readAll } = await startThread('a own limited suspended liked');
    const [limited, suspended, fan] = await Promise.all([join(), join(), join()]);
    for (const [text, user] of [
      ['own', replier],
      ['limited', limited],
      ['suspended', suspended],
    ] as const) {
      await react('like', text, user);
      await react('repost', text, user);
      await reply(user, `below ${text}`, { inReplyTo: ids[text] });
    }
    await react('like', 'liked', fan);
    expect(await readAll(null, 'BEST')).toBe('limited suspended liked a own');
    await decide(site.mod, limited, 'LIMIT');
    await decide(site.mod, suspended, 'SUSPEND');
    expect(await readAll(null, 'BEST')).toBe('liked a own limited suspended');
  });

  test('does not lift a hidden reply', async () => {
    const { ids, author, replier, react, readAll } = await startThread('a hidden c');
    await react('like', 'hidden', await join());
    expect(await readAll(null, 'BEST')).toBe('hidden a c');
    await author.act('hideAnswer', `id: "${ids['hidden']}"`);
    expect(await readAll(null, 'BEST')).toBe('a hidden c');
    expect(await readAll(replier, 'BEST')).toBe('a c hidden');
  });

  test('says that a cursor has expired', async () => {
    const { author, react, page, request } = await startThread('a b');
    await react('like', 'b', author);
    const { endCursor: after } = await page(author, 'BEST', { first: 1 });
    await site.system.node.readSide!.database.query({ text: 'update starling.rankings set expires_at = 0' });
    // The first gateway has cached the ranking.
    expect((await request(author, 'BEST', { after, gateway: 1 })).errors).toMatchObject([{ extensions: { code: 'CURSOR_TOO_OLD' } }]);
  });
});
