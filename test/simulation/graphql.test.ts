import { afterAll, beforeAll, expect, test } from 'vitest';
import { seededRandom } from '../../src/platform/random.ts';
import { unhandledRejections } from '../support/unhandled-rejections.ts';
import { comparable, startComparison, type Operation } from './graphql/compare.ts';
import { randomOperation } from './graphql/random-operation.ts';
import { written } from './graphql/written-operations.ts';
import { allPass } from './seeds.ts';
import { seedsToRun } from '../support/seeds.ts';

// The gateway compiles frequent operations. Its responses must match those of the reference implementation, graphql-js.

let comparison: Awaited<ReturnType<typeof startComparison>>;
beforeAll(async () => {
  comparison = await startComparison();
});
afterAll(() => comparison?.stop());

/** Returns false if the gateway rejects an operation as too complex. graphql-js has no such limit, so there is nothing to compare. */
async function compare(operations: readonly Operation[]): Promise<boolean> {
  let isCompared = true;
  // Cache the reference results. Only the gateway can behave differently when an operation is repeated.
  const expected = new Map<string, object>();
  const rejections = await unhandledRejections(async () => {
    for (const operation of operations) {
      const response = await comparison.actual(operation);
      if (response.errors?.[0]?.extensions?.['code'] === 'QUERY_TOO_COMPLEX') {
        isCompared = false;
        continue;
      }
      const text = JSON.stringify(operation);
      if (!expected.has(text)) expected.set(text, comparable(await comparison.expected(operation)));
      expect(comparable(response), text).toEqual(expected.get(text));
    }
  });
  expect(rejections, JSON.stringify(operations)).toEqual([]);
  return isCompared;
}

test(`returns the same responses as graphql-js for ${written.length} fixed operations`, async () => {
  const tooComplex: string[] = [];
  for (const [query, variables = [{}], operationName] of written) {
    const [first] = variables;
    const all = [first!, first!, ...variables, ...variables, first!];
    const operations = all.map((each) => ({ query, variables: each, ...(operationName !== undefined && { operationName }) }));
    if (!(await compare(operations))) tooComplex.push(query);
  }
  expect(tooComplex).toEqual([]);
});

const seeds = seedsToRun(200);
test(
  `returns the same responses as graphql-js for random operations: seeds from ${seeds[0]}`,
  { timeout: 400_000 + 1_000 * seeds.length },
  async () => {
    let tried = 0;
    const tooComplex: number[] = [];
    await allPass('test/simulation/graphql.test.ts', seeds, async (seed) => {
      comparison.world.seed = seed;
      const { query, variables } = randomOperation(comparison.world.schema, seededRandom(seed));
      const first = variables();
      const operations = [first, first, first, variables(), variables(), first].map((each) => ({ query, variables: each }));
      tried += 1;
      if (!(await compare(operations))) tooComplex.push(seed);
    });
    // About 2% are too complex. The limit leaves a margin for chance.
    expect(tooComplex.length, `too complex: seeds ${tooComplex.join(', ')}`).toBeLessThanOrEqual(5 + tried / 20);
  },
);
