import { findInput, readTexts, type Input } from '../../bench/input.ts';

/**
 * Returns the real social graph and posts from STARLING_TEST_DATA, if that is set. Otherwise generates a small, seeded power-law graph in
 * `folder`. The result's `label` says which was used.
 */
export function testData(folder: string, generatedUsers = 1_000): Promise<Input> {
  return findInput({ data: undefined, generatedUsers, folder, generate: false });
}

export { readTexts };
export type { Input };
