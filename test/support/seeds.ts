import { soakMinutes } from './soak.ts';

// Randomized tests use the same seeds and the same number of runs on every machine.
//
//   STARLING_SEED=n    runs seed n, for example to reproduce a failure
//   STARLING_SEEDS=n   runs n consecutive seeds in each simulation, starting at STARLING_SEED or at a fresh seed
//
// The soak also starts at a fresh seed.

const chosenSeed = process.env['STARLING_SEED'];
const chosenCount = process.env['STARLING_SEEDS'];
const isExploring = soakMinutes > 0 || chosenCount !== undefined;

/** Put it in the test's name or failure message, so that a failure in the soak can be reproduced. */
export const seed = Number(chosenSeed ?? (isExploring ? Math.floor(Date.now() / 1_000) : 1));

export const isOneSeed = chosenSeed !== undefined;

/** `count` consecutive seeds, unless the environment chooses others. */
export function seedsToRun(count: number): readonly number[] {
  return consecutive(seed, Number(chosenCount ?? (isOneSeed ? 1 : count)));
}

/** Ignores the environment. For tests that must detect a deliberately injected bug. */
export function fixedSeeds(count: number): readonly number[] {
  return consecutive(1, count);
}

function consecutive(first: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, offset) => first + offset);
}
