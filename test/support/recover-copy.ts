import { join } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { runCommand } from './command-line.ts';
import { quietOperation } from './moderated-site.ts';
import { tempDir } from './temp-dir.ts';
import { startWholeSystem, type WholeSystem } from './whole-system.ts';

export async function runQuietly(...words: string[]): Promise<{ code: number; output: string }> {
  const lines = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const code = await runCommand(words);
  // Every command warns about the variables that CI sets for the tests.
  const output = lines.mock.calls.filter(([line]) => !String(line).includes('ignoring unknown setting')).join('\n');
  lines.mockRestore();
  return { code, output };
}

/** Runs `starling recover` on a backup of the system, and starts the copy. `options` follow `--until`. */
export async function recoverCopy(source: WholeSystem, options: readonly string[], settings: Parameters<typeof startWholeSystem>[0] = {}) {
  const folder = await tempDir('recovered');
  const [file, data] = [join(folder, 'backup'), join(folder, 'copy')];
  await source.runOperation({ job: 'backup', arguments: { file } }, quietOperation);
  const { code, output } = await runQuietly('recover', file, data, '--until', ...options);
  expect(code, output).toBe(0);
  const system = await startWholeSystem({ ...settings, data });
  onTestFinished(() => system.stop());
  await system.caughtUp();
  return { system, data, output };
}
