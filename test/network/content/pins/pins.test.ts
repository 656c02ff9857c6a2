import { afterAll, beforeAll, expect, test } from 'vitest';
import { gql, register } from '../../../support/graphql-client.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';

let system: WholeSystem;
beforeAll(async () => void (system = await startWholeSystem({ secondGateway: true, livedIn: true })));
afterAll(() => system?.stop());

async function createAuthor(handle: string, count: number) {
  const { token } = await register(system.urls[0], handle, 'correct horse');
  const act = async (field: string, input: string, more = '') =>
    (await gql(system.urls[0], `mutation { ${field}(input: { ${input} }) { userErrors { code } ${more} } }`, {}, token))[field];
  const ids: string[] = [];
  for (let text = 0; text < count; text++) ids.push((await act('createPost', `text: "${text}"`, 'post { id }')).post.id);
  const to = async (field: string, post: number) => (await act(field, `id: "${ids[post]}"`)).userErrors[0]?.code;
  return { token, ids, act, to };
}

async function pinsOf(handle: string, token?: string): Promise<string> {
  await system.caughtUp();
  const { user } = await gql(system.urls[1], `{ user(handle: "${handle}") { pinnedPosts { text } } }`, {}, token);
  return user.pinnedPosts.map(({ text }: { text: string }) => text).join('');
}

test('lists the latest pin first, and frees a slot when a post is unpinned or deleted', { tags: 'journey' }, async () => {
  const { to } = await createAuthor('pin_order', 6);
  for (const post of [2, 0, 4, 1, 3, 0]) expect(await to('pin', post)).toBeUndefined();
  expect(await pinsOf('pin_order')).toBe('31402');
  expect(await to('pin', 5)).toBe('too-many-pins');
  await to('deletePost', 4);
  expect(await to('pin', 4)).toBe('post-not-found');
  await to('pin', 5);
  await to('unpin', 2);
  await to('pin', 2);
  expect(await pinsOf('pin_order')).toBe('25310');
});

test('accepts only five of eight concurrent pins', async () => {
  const { to, ids } = await createAuthor('pin_race', 8);
  expect((await Promise.all(ids.map((_, post) => to('pin', post)))).filter((code) => code === 'too-many-pins')).toHaveLength(3);
  expect(await pinsOf('pin_race')).toHaveLength(5);
});

test('other users cannot pin or unpin a post, and blocked users see no pins', async () => {
  const [author, other] = [await createAuthor('pin_author', 1), await createAuthor('pin_other', 0)];
  const id = `id: "${author.ids[0]}"`;
  expect((await author.act('pin', id, 'post { pinned }')).post).toEqual({ pinned: true });
  expect((await other.act('pin', id)).userErrors).toEqual([{ code: 'cannot-pin-others' }]);
  await other.act('unpin', id);
  expect(await pinsOf('pin_author', other.token)).toBe('0');
  await author.act('block', 'handle: "pin_other"');
  expect(await pinsOf('pin_author', other.token)).toBe('');
});

test('pins are deleted with their account, verify reports a missing pin, and a replay restores it', async () => {
  const [stays, leaves] = [await createAuthor('pin_stays', 1), await createAuthor('pin_leaves', 1)];
  for (const { to } of [stays, leaves]) await to('pin', 0);
  await leaves.act('deleteAccount', 'password: "correct horse"');
  await system.caughtUp();
  const { database } = system.node.readSide!;
  const rows = (verb: string, values: string[]) => database.query({ text: `${verb} from ${live}.pins where post_id = $1`, values });
  await expect.poll(() => rows('select', leaves.ids)).toEqual([]);

  await rows('delete', stays.ids);
  const quiet = { signal: new AbortController().signal, report: () => undefined };
  const { faults } = await verifySystem({ log: system.node.log, database }, { sample: { users: 1, seed: 1 } }, quiet);
  expect(faults.filter(({ count }) => count > 0)).toMatchObject([{ count: 1, examples: [expect.stringContaining('pins')] }]);
  await system.runOperation({ job: 'replay', arguments: { force: true } }, quiet);
  expect(await pinsOf('pin_stays')).toBe('0');
});
