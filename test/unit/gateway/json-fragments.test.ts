import { graphql, type GraphQLScalarType } from 'graphql';
import { expect, test, vi } from 'vitest';
import { toBuffer } from '../../../src/gateway/graphql/json.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import { fc } from '../../support/fast-check.ts';
import { compile } from './compile.ts';

const source = '{ notes { id text at greeting } }';

function start(notes: readonly object[], bytesMax?: number) {
  const schema = createSchema({
    typeDefs: `scalar DateTime interface Node { id: ID! } type Query { notes: [Note]! }
      type Note implements Node { id: ID! text: String! at: DateTime greeting: String }`,
    // The greeting depends on the viewer, but is deliberately not marked as such.
    resolvers: [{ Query: { notes: () => notes }, Note: { greeting: (_note: unknown, _: unknown, viewer?: string) => viewer } }],
  });
  const execute = compile(schema, source, bytesMax);
  const compare = async (viewer?: string) => {
    const [{ json, errors }, plain] = [await execute(viewer), await graphql({ schema, source, contextValue: viewer })];
    expect(toBuffer(json!)).toEqual(Buffer.from(JSON.stringify(plain.data)));
    expect(new Set(errors?.map((error) => error.toJSON()))).toEqual(new Set(plain.errors?.map((error) => error.toJSON())));
  };
  return { execute, compare, serialize: vi.spyOn(schema.getType('DateTime') as GraphQLScalarType, 'coerceOutputValue') };
}

test('serializes a JSON fragment only once, unless it is evicted from the cache', async () => {
  const notes = Array.from({ length: 10 }, (_, at) => ({ id: at, text: 'a'.repeat(1_000), at }));
  const [largeCache, smallCache] = [start(notes), start(notes, 10_000)];
  for (const { execute } of [largeCache, largeCache, smallCache, smallCache]) await execute();
  expect(largeCache.serialize).toHaveBeenCalledTimes(10);
  expect(smallCache.serialize).toHaveBeenCalledTimes(20);
});

test('never serves a cached JSON fragment that is stale or belongs to another viewer', async () => {
  const note = { id: 'a', text: '', at: 1 };
  const { compare } = start([note]);
  for (const text of ['plain', '"', '\\', 'line\n', '\u007F\0', 'é', '海🌊', '\uD800', '']) {
    note.text = text;
    for (const viewer of ['ada', 'ben', undefined]) await compare(viewer);
  }
});

test('reports an error in a list item on every execution, as graphql-js does', async () => {
  const { compare } = start([{ id: 'a', text: 'no date', at: 1e20 }, { id: 'b' }, { id: 'c', text: 'whole' }]);
  await compare();
  await compare();
});

test('a template follows every change of its object, and is not shared with other fields under the same aliases', async () => {
  const note: Record<string, unknown> = { id: 'a' };
  const schema = createSchema({
    typeDefs: `interface Node { id: ID! } type Query { note: Note }
      type Note implements Node { id: ID! count: Int label: String liked: Boolean! tags: [String!] parent: Note }`,
    resolvers: [{ Query: { note: () => note } }],
  });
  const query = '{ note { id x: count liked tags parent { id } } other: note { id x: label liked tags parent { id } } }';
  const changes = fc.record(
    {
      count: fc.constantFrom<unknown>(1, 2, null, 'invalid', () => 3),
      label: fc.constantFrom<unknown>(1, '', 'é', undefined, Promise.resolve('later')),
      liked: fc.constantFrom(true, false, null),
      tags: fc.constantFrom<unknown>([], ['one'], null),
      parent: fc.constantFrom(null, { id: 'b' }, { id: 'c' }),
    },
    { requiredKeys: [] },
  );
  await fc.assert(
    fc.property(fc.array(changes), async (all) => {
      const execute = compile(schema, query);
      for (const change of all) {
        Object.assign(note, change);
        expect(toBuffer((await execute()).json!).toString()).toBe(JSON.stringify((await graphql({ schema, source: query })).data));
      }
    }),
  );
});
