import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readSchemaText } from '../../../src/api/graphql/schema-text.ts';
import { loadExtension } from '../../../src/network/extension/module/load.ts';
import { systemClock, type Clock } from '../../../src/platform/clock.ts';
import { tempDir } from '../../support/temp-dir.ts';

const moduleWith = (properties: string): string => `export default { apiVersion: 1, name: 'shop', version: 1, ${properties} };`;

async function schemaOf(source: string, clock?: Clock): Promise<string> {
  const path = join(await tempDir(), 'shop.mjs');
  await writeFile(path, source);
  return readSchemaText(await loadExtension(path, clock));
}

describe('an invalid extension is rejected with its file and the cause', () => {
  it.for([
    ['export const name = "shop";', 'the default export must be an object'],
    ['throw new Error("no API key");', 'the import failed: no API key'],
    ['throw null;', 'the import failed: null'],
  ] as const)('%s', ([source, problem]) => expect(schemaOf(source)).rejects.toThrow(`shop.mjs: ${problem}`));

  it('a missing file', () => expect(loadExtension('/missing/shop.mjs')).rejects.toThrow('/missing/shop.mjs: the file does not exist'));

  it('an import that never finishes', async () => {
    const impatient: Clock = { ...systemClock, after: (_, work) => systemClock.after(0, work) };
    await expect(schemaOf('await new Promise(() => {});', impatient)).rejects.toThrow('shop.mjs: the import did not finish within');
  });

  it.for([
    ['apiVersion: 2', 'apiVersion must be 1'],
    ['name: "My Shop"', 'name must start with a letter'],
    ['version: "1.0.0"', 'version must be an integer'],
    ['beforPost() {}', 'beforPost is not a known property; did you mean beforePost?'],
    ['beforePost: true', 'beforePost must be a function'],
    ['feeds: []', 'feeds must be an object'],
    ['feeds: { "For You": {} }', 'the name of feeds.For You must start with a letter'],
    ['feeds: { best: { source: ["home"], score() {} } }', 'feeds.best.source is not a known property; did you mean sources?'],
    ['feeds: { best: { sources: [], score() {} } }', 'feeds.best.sources must be a list of 1 to 10 sources'],
    ['feeds: { best: { sources: ["home", { topic: "a:b" }], score() {} } }', 'feeds.best.sources[1] must be "home", "liked"'],
    ['feeds: { best: { sources: [{ channel: "club" }], score() {} } }', 'feeds.best.sources[0] must be'],
    ['feeds: { best: { sources: ["home"], period: "week", score() {} } }', 'feeds.best.period must be "DAY", "WEEK" or "MONTH"'],
    ['feeds: { best: { sources: ["home"], postsPerAuthor: 0, score() {} } }', 'feeds.best.postsPerAuthor must be a positive integer'],
    ['feeds: { best: { sources: ["home"] } }', 'feeds.best.score must be a function'],
    ['typeDefs: { kind: "Document" }', 'typeDefs must be a string'],
    ['resolvers: { Query: { extA: 1 } }', 'resolvers.Query.extA must be a function'],
    ['resolvers: { Post: { text() {} } }', 'resolvers.Post.text has no field in typeDefs'],
    ['resolvers: { Subscription: { extA: { subscribe() {} } } }', 'resolvers.Subscription: an extension cannot add subscriptions'],
    ['typeDefs: "extend type Query { extPrice: Int }"', 'resolvers.Query.extPrice is missing'],
    [
      'typeDefs: "extend type Query { extPrice: Int }", resolvers: { Query: { extPrize() {} } }',
      'resolvers.Query.extPrize has no field in typeDefs; did you mean Query.extPrice?',
    ],
    ['tables: { items: { from: "posts", colums: {}, map() {} } }', 'tables.items.colums is not a known property; did you mean columns?'],
    ['tables: { items: { from: "likes", columns: {}, map() {} } }', 'tables.items.from must be'],
    ['tables: { items: { from: "posts", columns: { price: "money" }, map() {} } }', 'tables.items.columns.price must be one of'],
    ['tables: { items: { from: "posts", columns: {}, indexes: [["price"]], map() {} } }', 'tables.items.indexes refers to the unknown'],
  ] as const)('%s', ([properties, problem]) => expect(schemaOf(moduleWith(properties))).rejects.toThrow(`shop.mjs: ${problem}`));

  it.for([
    ['\ntype ExtA {', ', line 2: Syntax Error'],
    ['type Extra { a: Int }', ': the type Extra must start with "Ext" and a capital letter'],
    ['type Query { extA: Int }', ': Query is a core type; write "extend type Query"'],
    ['extend type User { externalName: Int }', ': User.externalName must start with "ext" and a capital letter'],
    ['extend type Post { extA: [Int]! }', ': Post.extA must be nullable'],
    ['extend type Subscription { extA: Int }', ': an extension cannot add subscriptions'],
    ['extend type Poll { extA: Int }', ': Poll cannot be extended'],
    ['extend input CreatePostInput { extA: Int }', ': CreatePostInput is not supported'],
    ['union ExtA = Post | User', ': ExtA is not supported'],
    ['type ExtA implements Node { id: ID! }', ': ExtA cannot implement an interface'],
    ['type ExtA { a: PostEdge }', ': ExtA.a cannot have the type PostEdge'],
    ['type ExtA { a(since: DateTime): Int }', ': ExtA.a(since:) cannot have the type DateTime'],
    ['type ExtA { a(atLeast: Int): Int }', ': ExtA.a(atLeast:) must have the type Position'],
    ['type ExtA { a(first: Int = 500): [Post] }', ': ExtA.a(first:) can default to at most 100'],
    ['type ExtItem { a: ExtItme }', ': Unknown type "ExtItme". Did you mean "ExtItem"'],
  ] as const)('%s', ([typeDefs, problem]) =>
    expect(schemaOf(moduleWith(`typeDefs: \`${typeDefs}\``))).rejects.toThrow(`shop.mjs: typeDefs${problem}`),
  );
});

it('leaves the schema unchanged if an extension has no typeDefs', async () => {
  expect(await schemaOf(moduleWith(''))).toBe(readSchemaText());
});

it('keeps the directives and arguments that an extension declares itself', async () => {
  const field = 'extA(atLeast: Position): [Post] @listSize(assumedSize: 3) @perViewer';
  expect(await schemaOf(moduleWith(`typeDefs: 'extend type Query { ${field} }', resolvers: { Query: { extA() {} } }`))).toContain(
    `${field}\n`,
  );
});
