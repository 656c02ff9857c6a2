import { afterAll, beforeAll, expect, test } from 'vitest';
import { startSystem, type System } from './system.ts';

let system: System;
let token: string;
beforeAll(async () => {
  system = await startSystem();
  ({ token } = await system.register('ada'));
});
afterAll(() => system.stop());

const find = async (url: string, as?: string) =>
  (await system.gql('query ($url: String!) { postByUrl(url: $url) { id url author { url } } }', { url }, as)).postByUrl;

async function post(text: string) {
  const { id, position } = await system.createPost(token, text);
  const query = 'query ($id: ID!, $atLeast: Position) { post(id: $id, atLeast: $atLeast) { url } }';
  const { url } = (await system.gql(query, { id, atLeast: position })).post;
  return { id, url: url as string, path: new URL(url).pathname };
}

test("user and post URLs use the request's origin, and postByUrl finds a post by its URL", async () => {
  const { id, url, path } = await post('Here I am');
  expect(url).toMatch(new RegExp(`^${system.url}/@ada/1\\d{17}$`));
  const found = { id, url, author: { url: `${system.url}/@ada` } };
  for (const input of [url, path, path.replace('ada', 'Ada')]) expect([input, await find(input)]).toEqual([input, found]);
});

test('postByUrl returns null for any other URL', async () => {
  const { url, path } = await post('Not there');
  await system.register('ben');
  const number = path.split('/').at(-1)!;
  const others = [
    `/@ben/${number}`,
    `/@ada/${number}0`,
    `/@ada/999999999999999999`,
    `/@ada/1`,
    '/@ada',
    '',
    `https://other.example${path}`,
    `${url}/`,
  ];
  for (const other of others) expect([other, await find(other)]).toEqual([other, null]);
});

test('postByUrl hides a post from a blocked user', async () => {
  const { path } = await post('Not for everybody');
  const cara = await system.register('cara');
  expect(await find(path, cara.token)).not.toBeNull();
  const { block } = await system.gql('mutation { block(input: { handle: "cara" }) { position } }', {}, token);
  await system.gql('query ($at: Position) { viewer(atLeast: $at) { id } }', { at: block.position }, token);
  expect(await find(path, cara.token)).toBeNull();
});
