import { afterAll, beforeAll, expect, test } from 'vitest';
import { startWholeSystem } from '../../../support/whole-system.ts';
import type { WholeSystem } from '../../../support/whole-system.ts';
import { gql, gqlAnswer, register } from '../../../support/graphql-client.ts';
import { eventually } from '../../../support/wait-for.ts';

let system: WholeSystem;
let url: string;
let tokens: Record<'olga' | 'ada', string>;
const olga = { handle: 'olga', password: 'correct horse' };
let registered: object;
beforeAll(async () => {
  system = await startWholeSystem({ operators: 'olga' });
  [url] = system.urls;
  const { token: ada } = await register(url, 'ada');
  registered = await gql(url, 'mutation ($input: RegisterInput!) { register(input: $input) { token userErrors { code } } }', {
    input: olga,
  });
  await system.runJob({ job: 'create-user', arguments: olga }, { signal: new AbortController().signal, report: () => undefined });
  const { login } = await gql(url, 'mutation ($input: LoginInput!) { login(input: $input) { token } }', { input: olga });
  tokens = { olga: login.token, ada };
});
afterAll(() => system?.stop());

const look = async (fields: string) => (await gql(url, `{ machineRoom { ${fields} } }`, {}, tokens.olga)).machineRoom;

test('nobody becomes an operator by registering the handle of one', () => {
  expect(registered).toEqual({ register: { token: null, userErrors: [{ code: 'handle-taken' }] } });
});

test('only operators see the machine room', async () => {
  const query = '{ machineRoom { at } }';
  for (const token of [undefined, tokens.ada]) {
    const { errors } = await gqlAnswer(url, query, {}, token);
    expect(errors?.[0]?.extensions?.['code']).toBe('FORBIDDEN');
  }
  expect((await gqlAnswer(url, query, {}, tokens.olga)).errors).toEqual([]);
});

test('it names the node with its process, its shards and the state of the read models', async () => {
  const { nodes, projections, replay } = await look('nodes { name pid phase shards } projections { name stoppedBy } replay { done }');
  expect(nodes).toEqual([{ name: expect.any(String), pid: process.pid, phase: 'serving', shards: expect.any(Array) }]);
  expect(nodes[0].shards).toHaveLength(256);
  expect([projections, replay]).toEqual([['network', 'statistics'].map((name) => ({ name, stoppedBy: null })), null]);
});

test('it shows the way of a new post, what is done, and how long each stage takes', async () => {
  const create = 'mutation { createPost(input: { text: "Watch me" }) { post { id } } }';
  const { createPost } = await gql(url, create, {}, tokens.ada);
  const trace = await eventually(async () => {
    const { posts } = await look('posts { createdAt committedAt projectedAt pushedAt post { id } }');
    return posts.find(({ post }: { post: { id: string } }) => post.id === createPost.post.id);
  }, 'the post has passed');
  const times = ['createdAt', 'committedAt', 'projectedAt', 'pushedAt'].map((name) => Date.parse(trace[name]));
  expect(times).toEqual(times.toSorted((a, b) => a - b));

  await eventually(async () => {
    await gql(url, create, {}, tokens.ada);
    const { rates, stages } = await look('rates { kind type perSecond } stages { stage medianMs slowMs }');
    const isShown = rates.some(({ kind, type }: Record<string, string>) => kind === 'commands' && type === 'CreatePost');
    return isShown && stages.every(({ medianMs, slowMs }: Record<string, number>) => medianMs! > 0 && slowMs! >= medianMs!);
  }, 'all stages have a time');
});
