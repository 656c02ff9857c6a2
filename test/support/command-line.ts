import { vi } from 'vitest';
import { runCommandLine } from '../../src/cli/command-line.ts';

/** Runs a command in the test's process, and returns its exit code. Its output goes to the console, which only a failed test shows. */
export async function runCommand(words: readonly string[]): Promise<number> {
  function write(text: string | Uint8Array, done?: unknown): boolean {
    console.log(String(text).trimEnd());
    if (typeof done === 'function') done();
    return true;
  }
  const spies = [process.stdout, process.stderr].map((stream) => vi.spyOn(stream, 'write').mockImplementation(write));
  try {
    return await runCommandLine(words);
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
