import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { quiet } from '../../../support/archives.ts';
import { directWrites } from '../../../support/direct-writes.ts';
import { signUp, userClient, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

describe.each([
  ['memory', {}],
  ['PostgreSQL', { timelineMemory: '0' }],
])('posts(ids:) from %s', (_, settings) => {
  let system: WholeSystem;
  let reader: UserClient, author: UserClient;

  beforeAll(async () => {
    system = await startWholeSystem({ ...settings, secondGateway: true });
    [reader, author] = await signUp(system.urls[0], 'reader', 'author');
  });
  afterAll(() => system.stop());

  async function textsFor(viewer: UserClient, ids: readonly string[]) {
    await system.caughtUp();
    const { posts } = await viewer.ask('query ($ids: [ID!]!) { posts(ids: $ids) { text } }', { ids });
    return posts.map((post: { text: string } | null) => post?.text ?? null);
  }

  test('keeps order and duplicates, and accepts 0 to 100 ids', async () => {
    const [a, b] = [await author.post('a'), await author.post('b')];
    expect(await textsFor(reader, [b.id, 'invalid', a.id, b.id])).toEqual(['b', null, 'a', 'b']);
    expect(await textsFor(reader, [])).toEqual([]);
    await expect(textsFor(reader, Array(101).fill(a.id))).rejects.toThrow('"ids" can have at most 100 entries');
  });

  test('returns null for what the viewer cannot see, but ignores mutes', async () => {
    const others = await signUp(system.urls[0], 'muted', 'blocker', 'blocked', 'suspended', 'deleted');
    const posts = await Promise.all(others.map((user) => user.post(user.handle)));
    posts.push(await author.post('followers', { visibility: 'FOLLOWERS' }), await author.post('removed'));
    const ids = posts.map(({ id }) => id);
    expect(await textsFor(author, ids)).not.toContain(null);
    await reader.act('mute', 'handle: "muted"');
    await reader.act('block', 'handle: "blocked"');
    await others[1].act('block', 'handle: "reader"');
    await system.runOperation({ job: 'suspend-user', arguments: { handle: 'suspended' } }, quiet);
    await system.runOperation({ job: 'delete-user', arguments: { handle: 'deleted' } }, quiet);
    await system.runOperation({ job: 'delete-post', arguments: { id: ids.at(-1) } }, quiet);
    expect(await textsFor(reader, ids)).toEqual(['muted', null, null, null, null, null, null]);
    expect(await textsFor(userClient(system.urls[0], ''), ids)).toEqual(['muted', 'blocker', 'blocked', null, null, null, null]);
    await reader.act('follow', 'handle: "author"');
    expect(await textsFor(reader, ids)).toContain('followers');
  });

  test('loads a full page with a few statements', async () => {
    const create = 'mutation { createPost(input: { text: "Hello @reader" }) { post { id } } }';
    const ids: string[] = await Promise.all(Array.from({ length: 100 }, async () => (await author.ask(create)).createPost.post.id));
    // The other gateway has not cached these posts.
    const cold = userClient(system.urls[1], 'reader', reader.token);
    const query = vi.spyOn(system.node.readSide!.database, 'query');
    const fields = 'id text data url createdAt likeCount media { url } author { handle name viewerMutes } mentions { handle }';
    const { posts } = await cold.ask(`query ($ids: [ID!]!) { posts(ids: $ids) { ${fields} } }`, { ids });
    // Background jobs share the database, and send many statements at once.
    const subjects = [...ids, ...['author', 'reader'].map(directWrites(system.node).idOf)];
    const statements = query.mock.calls.filter(([{ values }]) => subjects.some((id) => String(values).includes(id)));
    query.mockRestore();
    expect(posts.map(({ id }: { id: string }) => id)).toEqual(ids);
    expect(statements.length).toBeGreaterThan(0);
    expect(statements.length).toBeLessThan(20);
  });
});
