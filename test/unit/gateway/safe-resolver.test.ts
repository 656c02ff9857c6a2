import { execute, parse } from 'graphql';
import { expect, test } from 'vitest';
import { attachResolvers, createSchema } from '../../../src/gateway/graphql/schema.ts';
import { compile } from './compile.ts';
import { unhandledRejections } from '../../support/unhandled-rejections.ts';
import { networkApi } from '../../support/network-api.ts';

function fail(): never {
  throw new Error('a bug');
}
const brokenEdge = Object.defineProperty({}, 'cursor', { get: fail });

test.each([
  ['a later list item fails synchronously', '{ publicTimeline { edges { node { mentions { id } } } } }', [{ node: {} }, { node: null }]],
  ['a getter throws', '{ publicTimeline { edges { cursor } } }', [{ cursor: 'a' }, brokenEdge]],
])('returns the error and leaves no unhandled rejection when %s', async (_, source, edges) => {
  const schema = createSchema(networkApi);
  attachResolvers(schema, { Query: { publicTimeline: async () => ({ edges }) }, Post: { mentions: async () => fail() } });
  const document = parse(source);
  const unhandled = await unhandledRejections(async () => {
    expect(await execute({ schema, document })).toMatchObject({ data: null, errors: { length: 1 } });
    expect(await compile(schema, source)()).toMatchObject({ json: 'null', errors: { length: 1 } });
  });
  expect(unhandled).toEqual([]);
});
