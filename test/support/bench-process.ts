import { execFile } from 'node:child_process';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect } from 'vitest';
import type { Result } from '../../bench/harness.ts';
import { neutralEnvironment } from './neutral-environment.ts';
import { tempDir } from './temp-dir.ts';
import { shortLived } from './short-lived.ts';

const run = promisify(execFile);
const root = fileURLToPath(new URL('../..', import.meta.url));

export const benchCommand: readonly string[] = [...shortLived, '--import', 'tsx', join(root, 'bench/main.ts')];

/** `npm run bench` with these arguments, without the build. */
export const bench = (...args: string[]) => run(process.execPath, [...benchCommand, ...args], { cwd: root, env: neutralEnvironment() });

/** Runs scenarios in quick mode, and checks that each reports results on the terminal and in the output files. */
export async function expectFigures(...scenarios: readonly string[]): Promise<void> {
  const out = await tempDir('bench-out');
  const { stdout } = await bench(...scenarios, '--quick', '--out', out);

  const { results, data } = JSON.parse(await readFile(join(out, 'results.json'), 'utf8')) as { results: Result[]; data: string };
  expect(data).toContain('GENERATED');
  expect(new Set(results.map((result) => result.scenario))).toEqual(new Set(scenarios));
  for (const { title, measured } of results) {
    // Memory retained after eviction, added memory and the number of failed commands may be zero. All other measurements must be positive.
    const canBeZero = title.startsWith('retained after') || title.startsWith('commands that failed') || title.includes('added memory');
    expect(measured.median, title).toBeGreaterThanOrEqual(canBeZero ? 0 : Number.MIN_VALUE);
    expect(Number.isFinite(measured.median), title).toBe(true);
    expect(stdout).toContain(title);
  }
  expect(await readdir(out)).toEqual(expect.arrayContaining(['results.json', 'results.svg']));
  expect(await readFile(join(out, 'results.svg'), 'utf8')).toMatch(/^<svg[\s\S]*<\/svg>\s*$/);
}
