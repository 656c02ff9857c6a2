import { afterEach, expect, test, vi } from 'vitest';
import { ActorStream } from '../../src/actors/runtime/actor-stream.ts';
import type { LogMutant } from './faulty-log.ts';
import { allPass, firstFailure } from './seeds.ts';
import { fixedSeeds, isOneSeed, seedsToRun } from '../support/seeds.ts';
import { simulate } from './world.ts';

// Each seed determines a whole run. See support/seeds.ts for how to run a single seed, or thousands.
const seeds = seedsToRun(100);

afterEach(() => {
  vi.restoreAllMocks();
});

test(
  `acknowledged commands take effect exactly once under faults, and every command gets a reply after the faults end: seeds from ${seeds[0]}`,
  { timeout: 400_000 + 1_000 * seeds.length },
  async () => {
    await allPass('test/simulation/actors.test.ts', seeds, (seed) => simulate(seed));
  },
);

test('a seed reproduces its run', async () => {
  expect(await simulate(seeds[0]!)).toEqual(await simulate(seeds[0]!));
});

// Mutation tests: each mutant breaks one rule, and the simulation must detect it.
test
  .skipIf(isOneSeed)
  .each<LogMutant>([
    'skips-the-version-check',
    'forgets-commands',
    'skips-the-head-check',
    'trusts-stale-heads',
    'acknowledges-before-writing',
  ])('detects a system that %s', async (mutant) => {
  expect(await firstFailure(fixedSeeds(400), (seed) => simulate(seed, mutant))).toBeDefined();
});

test.skipIf(isOneSeed)('detects an actor that keeps using stale state after a log error', async () => {
  vi.spyOn(ActorStream.prototype, 'invalidate').mockImplementation(() => {});
  const failure = await firstFailure(fixedSeeds(400), (seed) => simulate(seed));
  expect(String(failure?.error)).toMatch(/without faults/);
});
