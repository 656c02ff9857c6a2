import { buildSchema, type GraphQLEnumType } from 'graphql';
import { expect, test } from 'vitest';
import { readSchemaText } from '../../../../src/api/graphql/schema-text.ts';
import { endpoints } from '../../../../src/api/rest/endpoints/all.ts';
import { formOf, sample } from '../../../support/images.ts';
import { useProduct, statusOf } from '../../../support/product.ts';

const product = useProduct();

test('a token can write only in its areas, and read everywhere', async () => {
  const [ann, ben] = [await product.customer({}, ['POSTS', 'REACTIONS']), await product.customer({}, ['EXTENSION', 'FOLLOWS'])];
  const { id } = await ann.post('Hello');
  expect(await ann.act('like', `id: "${id}"`)).toBeUndefined();
  expect(await ben.act('follow', `handle: "${ann.id}"`)).toBeUndefined();
  const record = 'mutation { extCreate(input: { collection: "a", key: "b" }) { userErrors { code } } }';
  expect(await ben.ask(record)).toEqual({ extCreate: { userErrors: [] } });
  await expect(ann.ask(record)).rejects.toThrow('lacks the scope EXTENSION');
  await expect(ann.act('updateProfile', 'name: "Support"')).rejects.toThrow('lacks the scope PROFILE');
  await expect(ann.act('lockAccount', 'commandId: "1"')).rejects.toThrow('lacks the scope PROFILE');
  await expect(ann.act('editPost', `id: "${id}", text: "Other"`)).rejects.toThrow('lacks the scope EDITS');
  await expect(ann.act('sendMessage', `to: ["${ben.id}"], text: "Hi"`)).rejects.toThrow('lacks the scope MESSAGES');
  await expect(ann.act('launchTracker', 'track: ["birds"]')).rejects.toThrow('A token with scopes cannot do this');
  expect(await ben.ask(`{ post(id: "${id}") { text } }`)).toEqual({ post: { text: 'Hello' } });
  await ann.ask('mutation { logout { __typename } }');
  await expect(ann.ask('{ viewer { id } }')).rejects.toThrow('UNAUTHENTICATED');
});

test('no other API lets a token write outside its areas', async () => {
  const [reader, writer] = [await product.customer({}, []), await product.customer({}, ['POSTS'])];
  const status = (line: string, { token }: typeof reader, body?: object) => statusOf(product.url, line, token, body);
  for (const { method, path, input = {} } of endpoints.filter((each) => each.method !== 'GET' && each.path !== '/session')) {
    const body = Object.fromEntries(Object.entries(input).map(([name, { example }]) => [name, example]));
    expect([method, path, await status(`${method} /rest${path.replace(/:\w+/, reader.id)}`, reader, body)]).toEqual([method, path, 403]);
  }
  expect(await status(`POST /rest/tweet/${writer.id}`, writer, { tweet: 'Hello' })).toBe(200);
  expect(await status('POST /api/v1/statuses', writer, { status: 'Hello' })).toBe(403);
  expect(await status('POST /api/v1/push/subscription', writer, {})).toBe(403);
  expect(await status('GET /api/v1/timelines/home', reader)).toBe(200);
  expect(await status('POST /import', writer, {})).toBe(403);
  const upload = async ({ token }: typeof reader) =>
    (
      await fetch(`${product.url}/media`, {
        method: 'POST',
        headers: { authorization: `Bearer ${token}` },
        body: formOf(sample('location.jpg')),
      })
    ).ok;
  expect([await upload(reader), await upload(writer)]).toEqual([false, true]);
});

test('every scope is used by a mutation', () => {
  const schema = buildSchema(readSchemaText());
  const names = (schema.getType('TokenScope') as GraphQLEnumType).getValues().map(({ name }) => name);
  for (const name of names.filter((each) => each !== 'EXTENSION')) expect(readSchemaText()).toContain(`@scope(name: ${name})`);
});
