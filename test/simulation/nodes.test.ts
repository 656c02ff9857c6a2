import { afterEach, expect, test, vi } from 'vitest';
import { ActorStream } from '../../src/actors/runtime/actor-stream.ts';
import { simulateCluster, type Mutant } from './cluster-world.ts';
import { allPass, firstFailure } from './seeds.ts';
import { fixedSeeds, isOneSeed, seedsToRun } from '../support/seeds.ts';

// Each seed determines a whole cluster run. See support/seeds.ts for how to run a single seed, or thousands.
const seeds = seedsToRun(25);

afterEach(() => {
  vi.restoreAllMocks();
});

test(
  `acknowledged commands take effect exactly once under node, network and clock faults, views converge, and a dead node is replaced: seeds from ${seeds[0]}`,
  { timeout: 400_000 + 1_000 * seeds.length },
  async () => {
    await allPass('test/simulation/nodes.test.ts', seeds, (seed) => simulateCluster(seed));
  },
);

test('a seed reproduces its run', async () => {
  expect(await simulateCluster(seeds[0]!)).toEqual(await simulateCluster(seeds[0]!));
});

// Mutation tests: each mutant breaks one rule, and the simulation must detect it.
test
  .skipIf(isOneSeed)
  .each<Mutant>([
    'skips-the-version-check',
    'forgets-commands',
    'skips-the-head-check',
    'uses-the-sender-clock',
    'acknowledges-before-writing',
  ])('detects a cluster that %s', async (mutant) => {
  expect(await firstFailure(fixedSeeds(300), (seed) => simulateCluster(seed, mutant))).toBeDefined();
});

test.skipIf(isOneSeed)('detects an actor that keeps using stale state after a log error', async () => {
  vi.spyOn(ActorStream.prototype, 'invalidate').mockImplementation(() => {});
  const failure = await firstFailure(fixedSeeds(300), (seed) => simulateCluster(seed));
  expect(String(failure?.error)).toMatch(/without faults/);
});
