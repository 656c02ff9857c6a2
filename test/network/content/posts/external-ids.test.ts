import { randomUUID } from 'node:crypto';
import { expect, test, vi } from 'vitest';
import type { LogId } from '../../../../src/events/ids.ts';
import { formatPosition } from '../../../../src/events/position.ts';
import { erase } from '../../../../src/operations/erase/run.ts';
import { quiet } from '../../../support/archives.ts';
import { getEvents, getPage } from '../../../support/event-feed.ts';
import { migrationOf, post } from '../../../support/migration.ts';
import { useProduct, type Customer } from '../../../support/product.ts';

const product = useProduct();
const { send, act } = migrationOf(product);
const lookUp = `query ($ids: [ID!]!, $forFeed: Boolean, $atLeast: Position) {
  posts: postsByExternalId(externalIds: $ids, forFeed: $forFeed, atLeast: $atLeast) { externalId } }`;

async function create({ viaServer }: Customer, externalId: string | null, input: object = {}): Promise<string> {
  const document = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id } } }';
  return (await viaServer.request(document, { input: { text: 'A photo', externalId, ...input } })).createPost.post.id;
}

async function found(viewer: Customer | null, ids: readonly string[], variables: object = {}): Promise<(string | null)[]> {
  await product.system.caughtUp();
  const { posts } = await (viewer?.viaServer ?? product.server).request(lookUp, { ids, ...variables });
  return posts.map((each: { externalId: string } | null) => each?.externalId ?? null);
}

test('created and migrated posts are returned in the order of their ids, with null for any other id', async () => {
  const author = await product.customer();
  const id = await create(author, 'new');
  await send([post('old "é", {1}', author.externalId, 1)]);
  const ids = ['old "é", {1}', 'unknown', 'new', '', 'nul\0', id, 'new'];
  expect(await found(null, ids)).toEqual(['old "é", {1}', null, 'new', null, null, null, 'new']);
  expect(await found(null, [])).toEqual([]);
  await expect(found(null, Array(101).fill('new'))).rejects.toThrow('"externalIds" can have at most 100 entries');
});

test('it needs a server key, and honors atLeast', async () => {
  const user = await product.customer();
  await expect(user.ask(lookUp, { ids: ['new'] })).rejects.toThrow('server key');
  const { position } = await send([post('waited for', user.externalId, 1)]);
  const variables = { ids: ['waited for'], atLeast: position };
  expect(await product.server.request(lookUp, variables)).toEqual({ posts: [{ externalId: 'waited for' }] });
  const ofOtherLog = formatPosition({ logId: randomUUID() as LogId, commit: 1, index: 0 });
  await expect(found(null, ['waited for'], { atLeast: ofOtherLog })).rejects.toMatchObject({ code: 'CURSOR_INVALID' });
});

test("the viewer's permissions always apply, and their mutes only with forFeed", async () => {
  const [reader, author, muted, blocker] = await Promise.all([
    product.customer(),
    product.customer(),
    product.customer(),
    product.customer(),
  ]);
  await create(author, 'followers', { visibility: 'FOLLOWERS' });
  await act(author.externalId, 'deletePost', `id: "${await create(author, 'deleted')}"`);
  await send([post('removed', author.externalId, 1, { removed: true })]);
  await create(muted, 'muted');
  await create(blocker, 'blocker');
  await reader.act('mute', `handle: "${muted.handle}"`);
  await blocker.act('block', `handle: "${reader.handle}"`);
  const ids = ['followers', 'deleted', 'removed', 'muted', 'blocker'];
  expect(await found(null, ids)).toEqual([null, null, null, 'muted', 'blocker']);
  expect(await found(reader, ids)).toEqual([null, null, null, 'muted', null]);
  await reader.act('follow', `handle: "${author.handle}"`);
  expect(await found(reader, ids, { forFeed: true })).toEqual(['followers', null, null, null, null]);
});

test('one statement translates 100 ids', async () => {
  const author = await product.customer();
  const ids = Array.from({ length: 100 }, (_, number) => `batch-${number}`);
  await send(ids.map((id, number) => post(id, author.externalId, number + 1)));
  const query = vi.spyOn(product.system.node.readSide!.database, 'query');
  expect(await found(author, ids)).toEqual(ids);
  const statements = query.mock.calls.filter(([{ values }]) => String(values).includes('batch-'));
  query.mockRestore();
  expect(statements).toHaveLength(1);
});

test("post.created has a post's external id until the post is erased", async () => {
  const author = await product.customer();
  const { next: after } = await getPage(product.url, { after: 'now' });
  const id = await create(author, 'written');
  await send([post('migrated', author.externalId, 1)]);
  await create(author, null);
  const externalIds = async () =>
    (await getEvents(product.url, { after })).flatMap(({ type, data }) => (type === 'post.created' ? [data.externalId] : []));
  expect(await externalIds()).toEqual(['written', 'migrated', undefined]);
  await act(author.externalId, 'deletePost', `id: "${id}"`);
  await erase(product.system.node, { graceMs: 0, operation: quiet });
  expect(await externalIds()).toEqual([undefined, 'migrated', undefined]);
});
