import { graphql, type GraphQLScalarType } from 'graphql';
import { expect, test, vi } from 'vitest';
import { CompiledOperations } from '../../../src/gateway/graphql/compiled-operations.ts';
import { toBuffer } from '../../../src/gateway/graphql/json.ts';
import { createSchema, type Resolvers } from '../../../src/gateway/graphql/schema.ts';
import { resolveIf, siteResolver } from '../../../src/gateway/graphql/site-resolver.ts';
import { fc } from '../../support/fast-check.ts';
import { unhandledRejections } from '../../support/unhandled-rejections.ts';
import { compile, contextOf } from './compile.ts';

type Context = ReturnType<typeof contextOf>;
type Note = Readonly<Record<string, unknown>>;

const typeDefs = `scalar DateTime interface Node { id: ID! } type Query { notes: [Note]! }
  type Note implements Node {
    id: ID! text: String! at: DateTime greeting: String count: Int label: String liked: Boolean! tags: [String!] parent: Note
    start(length: Int!): String
  }`;

function start(notes: Note[], resolvers: Resolvers[string] = {}, bytesMax?: number) {
  const ownStart = ({ text }: Note, { length }: { length: number }) => String(text).slice(0, length);
  const schema = createSchema({ typeDefs, resolvers: [{ Query: { notes: () => notes }, Note: { start: ownStart, ...resolvers } }] });
  const operations = new CompiledOperations(schema, bytesMax);
  /** Returns a function that executes the query, checks the result against graphql-js, and returns its data. */
  const prepare = (source: string) => {
    const execute = compile(schema, source, operations);
    return async (context = contextOf(), variables = {}) => {
      const { json, errors } = await execute(context, variables);
      const plain = await graphql({ schema, source, contextValue: context, variableValues: variables });
      expect(toBuffer(json!).toString()).toBe(JSON.stringify(plain.data));
      expect(new Set(errors?.map((error) => error.toJSON()))).toEqual(new Set(plain.errors?.map((error) => error.toJSON())));
    };
  };
  return { schema, operations, prepare };
}

const frozen = (...notes: Note[]) => notes.map((note) => Object.freeze(note));

test('renders a frozen row once for all viewers and operations, unless the cache is full', async () => {
  const plain = Array.from({ length: 10 }, (_, at) => ({ id: at, text: 'a'.repeat(1_000), at }));
  const renderings = async (notes: Note[], bytesMax?: number) => {
    const { schema, operations } = start(notes, {}, bytesMax);
    const executors = ['{ notes { id text at } }', '{ others: notes { id text at } }'].map((query) => compile(schema, query, operations));
    const serialize = vi.spyOn(schema.getType('DateTime') as GraphQLScalarType, 'coerceOutputValue');
    for (const execute of executors) for (const viewer of ['ada', 'ben']) await execute(contextOf(viewer));
    return serialize.mock.calls.length;
  };
  expect(await renderings(plain)).toBe(40);
  expect(await renderings(frozen(...plain))).toBe(10);
  expect(await renderings(frozen(...plain), 5_000)).toBe(40);
});

const greet = (_note: Note, _: unknown, { viewer }: Context) => viewer;

test.each<[string, unknown]>([
  ['has a context parameter', greet],
  ['has a rest parameter', (...args: Parameters<typeof greet>) => greet(...args)],
  ['hides its context behind a default value', (note: Note, args = {}, context: Context) => greet(note, args, context)],
  ['is asynchronous and hides its context', async (note: Note, args = {}, context: Context) => greet(note, args, context)],
  [
    'needs the request for this row',
    resolveIf(
      (note: Note) => note['text'],
      greet,
      () => undefined,
    ),
  ],
])('resolves a field for each viewer if its resolver %s', async (_, greeting) => {
  const compare = start(frozen({ id: 'a', text: 'hi', parent: { id: 'b', text: 'hello' } }), { greeting: greeting as never }).prepare(
    '{ notes { id text greeting parent { id greeting } } }',
  );
  const rejections = await unhandledRejections(async () => {
    for (const viewer of ['ada', 'ben', undefined]) await compare(contextOf(viewer));
  });
  expect(rejections).toEqual([]);
});

test('a resolver that is wrongly declared to be the same for everyone never sees a viewer', async () => {
  const { schema } = start(frozen({ id: 'a', text: '' }), { greeting: siteResolver(greet) });
  const execute = compile(schema, '{ notes { id text greeting } }');
  for (const viewer of ['ada', 'ben']) expect((await execute(contextOf(viewer))).json).toContain('"greeting":null');
});

test("one request's Host header does not reach the links of another", async () => {
  const label = siteResolver((_note: Note, _: unknown, { clientInfo }: Context) => clientInfo.publicUrl);
  const compare = start(frozen({ id: 'a', text: '' }), { label }).prepare('{ notes { id text label } }');
  for (const url of ['http://evil.example', 'http://good.example', 'http://evil.example']) await compare(contextOf('ada', url));
});

test('selections share no template if their aliases, arguments, variables or nested fields differ', async () => {
  const { prepare } = start(frozen({ id: 'a', text: 'abcdef', count: 3, label: 'x', parent: { id: 'b', text: 'other' } }));
  for (const fields of ['x: count', 'x: label', 'x: start(length: 1)', 'x: start(length: 2)', 'x: parent { id }', 'x: parent { text }'])
    await prepare(`{ notes { id text ${fields} } }`)();
  const compare = prepare('query ($length: Int!) { notes { id text x: start(length: $length) } }');
  for (const length of [3, 4]) await compare(contextOf(), { length });
});

test('matches graphql-js for any text, and for any value of a shared field or of a gap, including invalid ones', async () => {
  const values = fc.record({
    text: fc.constantFrom('plain', '"', '\\', 'line\n', '\u007F\0', 'é', '海🌊', '\uD800', ''),
    at: fc.constantFrom(1, 1e20, null),
    count: fc.constantFrom<unknown>(0, 2, null, 'invalid', new Error('given')),
    label: fc.constantFrom<unknown>(1, '', 'é', undefined, Promise.resolve('later')),
    liked: fc.constantFrom(true, false),
    tags: fc.constantFrom<unknown>([], ['one'], [null], null),
    parent: fc.constantFrom<unknown>(null, { id: 'b' }, { id: null }),
  });
  const names = ['count', 'label', 'liked', 'tags', 'parent'];
  await fc.assert(
    fc.asyncProperty(values, fc.subarray(names), fc.array(values, { minLength: 2, maxLength: 4 }), async (own, gaps, byViewer) => {
      const gapOf =
        (name: string) =>
        (_note: Note, _: unknown, { viewer }: Context) =>
          (byViewer[Number(viewer)] as Note)[name];
      const compare = start(frozen({ id: 'a', ...own }), Object.fromEntries(gaps.map((name) => [name, gapOf(name)]))).prepare(
        '{ notes { count id text at label liked tags parent { id } } }',
      );
      for (const viewer of byViewer.keys()) await compare(contextOf(String(viewer)));
    }),
  );
});
