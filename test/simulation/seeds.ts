/** Returns the first failing seed and its error. */
export async function firstFailure(
  seeds: Iterable<number>,
  simulate: (seed: number) => Promise<unknown>,
): Promise<{ seed: number; error: unknown } | undefined> {
  for (const seed of seeds) {
    try {
      await simulate(seed);
    } catch (error) {
      return { seed, error };
    }
  }
  return undefined;
}

/** @throws with the failing seed and the command that reproduces it. */
export async function allPass(file: string, seeds: readonly number[], simulate: (seed: number) => Promise<unknown>): Promise<void> {
  const failure = await firstFailure(seeds, simulate);
  if (failure === undefined) return;
  const { seed, error } = failure;
  throw new Error(`seed ${seed}: run it alone with STARLING_SEED=${seed} npx vitest run ${file}`, { cause: error });
}
