import { execFile } from 'node:child_process';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import { readRuns } from '../../bench/record.ts';
import { neutralEnvironment } from './neutral-environment.ts';
import { tempDir } from './temp-dir.ts';
import { shortLived } from './short-lived.ts';

const run = promisify(execFile);
const root = fileURLToPath(new URL('../..', import.meta.url));

export const benchCommand: readonly string[] = [...shortLived, join(root, 'bench/main.ts')];

/** `npm run bench` with these arguments, without the build. */
export const bench = (...args: string[]) => run(process.execPath, [...benchCommand, ...args], { cwd: root, env: neutralEnvironment() });

/** Runs scenarios in quick mode, and checks that each reports results on the terminal and in the output files. */
export async function expectFigures(...scenarios: readonly string[]): Promise<void> {
  const out = await tempDir('bench-out');
  const { stdout } = await bench(...scenarios, '--quick', '--out', out);

  const { results, data } = readRuns(out)[0]!;
  expect(data).toContain('generated');
  expect(new Set(results.map((result) => result.scenario))).toEqual(new Set(scenarios));
  for (const { title, measured } of results) {
    expect(measured.median, title).toBeGreaterThanOrEqual(lowestValueOf(title));
    expect(Number.isFinite(measured.median), title).toBe(true);
    expect(stdout).toContain(title);
  }
  expect(await readdir(out)).toEqual(expect.arrayContaining(['results.json', 'results.svg']));
  expect(await readFile(join(out, 'results.svg'), 'utf8')).toMatch(/^<svg[\s\S]*<\/svg>\s*$/);
}

function lowestValueOf(title: string): number {
  // These are differences of resident memory. At a small scale, they are smaller than its noise.
  if (title.startsWith('home timeline index') || title.includes('added memory')) return -Infinity;
  // The small database fits in memory, so nothing has to be read from the disk.
  return /^(retained after|commands that failed|pages read from the disk|continuous backup, an idle)/.test(title) ? 0 : Number.MIN_VALUE;
}
