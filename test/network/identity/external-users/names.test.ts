import { expect, test } from 'vitest';
import { useProduct, type Customer } from '../../../support/product.ts';

const product = useProduct();
const pair = async () => [await product.customer(), await product.customer()] as const;
const update = 'mutation ($input: UpdateProfileInput!) { updateProfile(input: $input) { user { name data } } }';

async function mentionsOf(user: Customer, id: string): Promise<string[]> {
  const { post } = await user.viaServer.request('query ($id: ID!) { post(id: $id) { mentions { id } } }', { id });
  return post.mentions.map((each: { id: string }) => each.id);
}

test('only the server writes the data of a user, and posts show it at once', async () => {
  const user = await product.customer({ name: 'José', data: { username: 'josé' } });
  await user.viaServer.request('mutation { createPost(input: { text: "Hola" }) { position } }');
  const author = async () =>
    (await user.viaServer.request('{ homeTimeline { edges { node { author { name data } } } } }')).homeTimeline.edges[0].node.author;
  expect(await author()).toEqual({ name: 'José', data: { username: 'josé' } });
  await user.viaServer.request(update, { input: { name: '李明', data: { username: '李明' } } });
  expect(await author()).toEqual({ name: '李明', data: { username: '李明' } });

  await expect(user.ask(update, { input: { data: null } })).rejects.toThrow('requires a server key');
  expect(await user.ask(update, { input: { name: 'Li' } })).toEqual({
    updateProfile: { user: { name: 'Li', data: { username: '李明' } } },
  });
  await expect(user.viaServer.request(update, { input: { data: { text: 'x'.repeat(1_024) } } })).rejects.toThrow('at most 1024 bytes');
  await user.viaServer.request(update, { input: { data: null } });
  expect(await author()).toEqual({ name: 'Li', data: null });
});

test('listed mentions replace those in the text, and survive an edit', async () => {
  const [author, listed] = await pair();
  const ann = await product.customer({ handle: 'ann' });
  const readFeed = await product.watchFeed();
  const quiet = await author.post('For @ann.smith', { mentions: [], visibility: 'FOLLOWERS' });
  const { id } = await author.post('Thanks, @José and @ann', { mentions: [listed.id] });
  const edit = (input: object) =>
    author.viaServer.request('mutation ($input: EditPostInput!) { editPost(input: $input) { position } }', { input: { id, ...input } });
  await edit({ text: 'Thanks again, @ann' });
  await edit({ id: quiet.id, text: 'Still for @ann.smith' });
  expect(await mentionsOf(author, id)).toEqual([listed.id]);
  expect(await readFeed()).toMatchObject([{ kind: 'MENTION', userId: listed.id }]);
  expect(await ann.viaServer.request(`{ post(id: "${quiet.id}") { id } }`)).toEqual({ post: null });

  await edit({ mentions: null });
  expect(await mentionsOf(author, id)).toEqual([ann.id]);
  expect(await readFeed()).toMatchObject([{ kind: 'MENTION', userId: ann.id }]);
  await expect(author.post('Hi', { mentions: ['nobody'] })).rejects.toThrow('user-not-found');
});

test('an id works in place of a handle', async () => {
  const [ann, ben] = await pair();
  const { id: postId } = await ben.post('Starlings');
  const named = `handle: "${ben.id}"`;
  const { createList } = await ann.ask('mutation { createList(input: { title: "Friends" }) { list { id } } }');
  const member = `id: "${createList.list.id}", ${named}`;
  const run = async (...steps: readonly (readonly [string, string])[]) => {
    for (const [mutation, input] of steps) expect([mutation, await ann.act(mutation, input)]).toEqual([mutation, undefined]);
    await product.system.caughtUp();
  };
  await run(
    ['follow', named],
    ['addToList', member],
    ['sendMessage', `to: ["${ben.id}"], text: "Hi"`],
    ['setPrivateNote', `${named}, text: "Met"`],
  );
  expect(
    await ann.ask(`{ user(${named}) { handle } lists(with: "${ben.id}") { title } conversation(with: ["${ben.id}"]) { others { id } }
      search(type: POSTS, text: "from:${ben.id} starlings") { edges { node { ... on Post { id } } } } }`),
  ).toEqual({
    user: { handle: ben.handle },
    lists: [{ title: 'Friends' }],
    conversation: { others: [{ id: ben.id }] },
    search: { edges: [{ node: { id: postId } }] },
  });
  await run(
    ['removeFromList', member],
    ['mute', named],
    ['block', named],
    ['report', `postId: "${postId}", author: "${ben.id}", reason: "Spam"`],
    ['unblock', named],
  );
  expect(await ann.ask(`{ lists(with: "${ben.id}") { title } }`)).toEqual({ lists: [] });
});
