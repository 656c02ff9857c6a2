import { expect } from 'vitest';
import { findMarkers } from '../support/find-markers.ts';
import { runStarling } from '../support/starling-process.ts';
import type { ReleasedSet } from './sets.ts';

const noSchedule = /schedule +none.*run "starling erase --every 7d"/;

/** Checks that the upgrade of a running server has erased nothing and kept its schedule, and that `starling erase` removes the deleted texts. */
export async function eraseUpgraded(
  dataDirectory: string,
  env: Readonly<Record<string, string>>,
  { deletedTexts, erasureSchedule = noSchedule }: Pick<ReleasedSet, 'deletedTexts' | 'erasureSchedule'>,
): Promise<void> {
  const run = (...args: string[]) => runStarling([...args, '--data', dataDirectory], { env, timeoutMs: 120_000 });
  const status = async () => (await run('status')).output;
  await expect.poll(status, { timeout: 90_000 }).not.toContain('not in the event log yet');
  expect(Object.keys(await findMarkers([dataDirectory], deletedTexts)).toSorted()).toEqual(deletedTexts.toSorted());

  const { exitCode, output } = await run('erase', '--grace', '0');
  expect(exitCode, output).toBe(0);
  expect(await findMarkers([dataDirectory], deletedTexts)).toEqual({});
  expect(await status()).toMatch(erasureSchedule);
}
