import { afterEach, expect, test, vi } from 'vitest';
import { ActorStream } from '../../src/actors/runtime/actor-stream.ts';
import { simulateCluster } from './cluster-world.ts';
import type { Mutant } from './cluster-world.ts';
import { allPass, firstFailure } from './seeds.ts';
import { fixedSeeds, isOneSeed, seedsToRun } from '../support/seeds.ts';

// Whole nodes, one seed for the whole behaviour; see support/seeds.ts for how to run one alone, or thousands.
const seeds = seedsToRun(25);

afterEach(() => {
  vi.restoreAllMocks();
});

test(
  `whatever happens to nodes, lines and clocks, acknowledged commands have exactly one effect, the nodes agree again, and one that dies is replaced: seeds from ${seeds[0]}`,
  { timeout: 120_000 + 1_000 * seeds.length },
  async () => {
    await allPass('test/simulation/nodes.test.ts', seeds, (seed) => simulateCluster(seed));
  },
);

test('a seed reproduces its run', async () => {
  expect(await simulateCluster(seeds[0]!)).toEqual(await simulateCluster(seeds[0]!));
});

// A simulation that notices nothing proves nothing: each of these breaks one rule.
test
  .skipIf(isOneSeed)
  .each<Mutant>([
    'skips-the-version-check',
    'forgets-commands',
    'skips-the-head-check',
    'deadlines-of-the-sender',
    'answers-before-it-is-written',
  ])('is noticed: a cluster that %s', async (mutant) => {
  expect(await firstFailure(fixedSeeds(300), (seed) => simulateCluster(seed, mutant))).toBeDefined();
});

test.skipIf(isOneSeed)('is noticed: an actor that runs on when it is unsure', async () => {
  vi.spyOn(ActorStream.prototype, 'invalidate').mockImplementation(() => {});
  const failure = await firstFailure(fixedSeeds(300), (seed) => simulateCluster(seed));
  expect(String(failure?.error)).toMatch(/without faults/);
});
