import { expect } from 'vitest';
import { findMarkers } from '../find-markers.ts';
import { runStarling } from '../starling-process.ts';

/** Checks that the upgrade of a running server has erased and scheduled nothing, and that `starling erase` then removes `texts`. */
export async function eraseUpgraded(dataDirectory: string, env: Readonly<Record<string, string>>, texts: readonly string[]): Promise<void> {
  const run = (...args: string[]) => runStarling([...args, '--data', dataDirectory], { env, timeoutMs: 120_000 });
  const status = async () => (await run('status')).output;
  await expect.poll(status, { timeout: 90_000 }).not.toContain('not in the event log yet');
  expect(Object.keys(await findMarkers([dataDirectory], texts)).toSorted()).toEqual(texts.toSorted());

  const { exitCode, output } = await run('erase', '--grace', '0');
  expect(exitCode, output).toBe(0);
  expect(await findMarkers([dataDirectory], texts)).toEqual({});
  expect(await status()).toMatch(/schedule +none.*run "starling erase --every 7d"/);
}
