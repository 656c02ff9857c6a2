import { afterAll, beforeAll, expect, test } from 'vitest';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { gql, gqlResponse, register } from '../../../support/graphql-client.ts';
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
  await system.runOperation({ job: 'create-user', arguments: olga }, { signal: new AbortController().signal, report: () => undefined });
  const { login } = await gql(url, 'mutation ($input: LoginInput!) { login(input: $input) { token } }', { input: olga });
  tokens = { olga: login.token, ada };
});
afterAll(() => system?.stop());

const readDashboard = async (fields: string) => (await gql(url, `{ machineRoom { ${fields} } }`, {}, tokens.olga)).machineRoom;

test('an operator’s handle cannot be claimed by signing up', () => {
  expect(registered).toEqual({ register: { token: null, userErrors: [{ code: 'handle-taken' }] } });
});

test('only operators can see the operations dashboard', { tags: 'journey' }, async () => {
  const query = '{ machineRoom { at } }';
  for (const token of [undefined, tokens.ada]) {
    const { errors } = await gqlResponse(url, query, {}, token);
    expect(errors?.[0]?.extensions?.['code']).toBe('FORBIDDEN');
  }
  expect((await gqlResponse(url, query, {}, tokens.olga)).errors).toEqual([]);
});

test('the dashboard shows the node’s process and shards, and the state of the projections', async () => {
  const { nodes, projections, replay } = await readDashboard(
    'nodes { name pid phase shards } projections { name stoppedBy } replay { done }',
  );
  expect(nodes).toEqual([{ name: expect.any(String), pid: process.pid, phase: 'serving', shards: expect.any(Array) }]);
  expect(nodes[0].shards).toHaveLength(256);
  expect([projections, replay]).toEqual([['network', 'statistics', 'search'].map((name) => ({ name, stoppedBy: null })), null]);
});

test('the dashboard traces a new post, and shows command rates and the latency of each stage', async () => {
  const create = 'mutation { createPost(input: { text: "Watch me" }) { post { id } } }';
  const { createPost } = await gql(url, create, {}, tokens.ada);
  const trace = await eventually(async () => {
    const { posts } = await readDashboard('posts { createdAt committedAt projectedAt pushedAt post { id } }');
    return posts.find(({ post }: { post: { id: string } }) => post.id === createPost.post.id);
  }, 'the post appears in the trace');
  const times = ['createdAt', 'committedAt', 'projectedAt', 'pushedAt'].map((name) => Date.parse(trace[name]));
  expect(times).toEqual(times.toSorted((a, b) => a - b));

  await eventually(async () => {
    await gql(url, create, {}, tokens.ada);
    const { rates, stages } = await readDashboard('rates { kind type perSecond } stages { stage medianMs slowMs }');
    const isShown = rates.some(({ kind, type }: Record<string, string>) => kind === 'commands' && type === 'CreatePost');
    return isShown && stages.every(({ medianMs, slowMs }: Record<string, number>) => medianMs! > 0 && slowMs! >= medianMs!);
  }, 'every stage has a latency');
});
