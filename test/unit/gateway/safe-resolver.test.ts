import { execute, parse } from 'graphql';
import type { ExecutionResult } from 'graphql';
import { compileQuery, isCompiledQuery } from 'graphql-jit';
import { expect, test } from 'vitest';
import { attachResolvers, createSchema, executionInfo } from '../../../src/gateway/graphql/schema.ts';
import { unheardFailures } from '../../support/unheard-failures.ts';
import { networkApi } from '../../../src/network/api.ts';

function fail(): never {
  throw new Error('a bug');
}
const brokenEdge = Object.defineProperty({}, 'cursor', { get: fail });

test.each([
  ['a later entry fails at once', '{ publicTimeline { edges { node { mentions { id } } } } }', [{ node: {} }, { node: null }]],
  ['a property fails', '{ publicTimeline { edges { cursor } } }', [{ cursor: 'a' }, brokenEdge]],
])('whoever executes hears of all that fails: %s', async (_, source, edges) => {
  const schema = createSchema(networkApi);
  attachResolvers(schema, { Query: { publicTimeline: async () => ({ edges }) }, Post: { mentions: async () => fail() } });
  const document = parse(source);
  const compiled = compileQuery(schema, document, undefined, executionInfo);
  if (!isCompiledQuery(compiled)) throw new Error('it cannot be compiled');
  const answers: ExecutionResult[] = [];
  const unheard = await unheardFailures(async () => {
    answers.push(await execute({ schema, document }), await compiled.query({}, {}, {}));
  });
  expect(unheard).toEqual([]);
  for (const { data, errors } of answers) expect([data, errors?.length]).toEqual([null, 1]);
});
