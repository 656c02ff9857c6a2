import { afterAll, beforeAll, expect, test } from 'vitest';
import { seededRandom } from '../../src/platform/random.ts';
import { unhandledRejections } from '../support/unhandled-rejections.ts';
import { comparable, startComparison } from './graphql/compare.ts';
import type { Operation } from './graphql/compare.ts';
import { randomOperation } from './graphql/random-operation.ts';
import { written } from './graphql/written-operations.ts';
import { allPass } from './seeds.ts';
import { seedsToRun } from '../support/seeds.ts';

// The gateway compiles what comes often. Its answers have to stay those of GraphQL itself.

let comparison: Awaited<ReturnType<typeof startComparison>>;
beforeAll(async () => {
  comparison = await startComparison();
});
afterAll(() => comparison?.stop());

/** False where the gateway refuses one as too complex: GraphQL itself has no limits, so there is nothing to compare. */
async function compare(operations: readonly Operation[]): Promise<boolean> {
  let isCompared = true;
  // Only the gateway can answer differently the next time.
  const expected = new Map<string, object>();
  const unheard = await unhandledRejections(async () => {
    for (const operation of operations) {
      const answer = await comparison.answered(operation);
      if (answer.errors?.[0]?.extensions?.['code'] === 'QUERY_TOO_COMPLEX') {
        isCompared = false;
        continue;
      }
      const text = JSON.stringify(operation);
      if (!expected.has(text)) expected.set(text, comparable(await comparison.expected(operation)));
      expect(comparable(answer), text).toEqual(expected.get(text));
    }
  });
  expect(unheard, JSON.stringify(operations)).toEqual([]);
  return isCompared;
}

test(`${written.length} operations are answered as by GraphQL itself`, async () => {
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
  `random operations are answered as by GraphQL itself: seeds from ${seeds[0]}`,
  { timeout: 120_000 + 1_000 * seeds.length },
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
    // Some 2 in 100 are. The rest is room for chance.
    expect(tooComplex.length, `too complex: seeds ${tooComplex.join(', ')}`).toBeLessThanOrEqual(5 + tried / 20);
  },
);
