import { execFile } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findExample, outputPattern } from '../support/code-blocks.ts';
import { readPage } from '../support/page-links.ts';
import { neutralEnvironment } from '../support/neutral-environment.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { shortLived } from '../support/short-lived.ts';
import { expectTiming } from '../support/timing.ts';

// Runs the lab through its command line.

const root = fileURLToPath(new URL('../..', import.meta.url));
const hasMininet = process.getuid?.() === 0 && existsSync('/usr/bin/mnexec');
const hasLinter = existsSync('/usr/bin/pylint');
if (!hasMininet) console.warn('Skipping the Mininet lab: it needs root and the mininet package.');

let directory: TempDir;
beforeAll(async () => {
  directory = await createTempDir('lab');
});
afterAll(() => directory?.remove());

function lab(...args: string[]): Promise<{ exitCode: number; output: string }> {
  return new Promise((resolve) => {
    const program = [...shortLived, join(root, 'lab/main.ts'), ...args];
    const child = execFile(process.execPath, program, { cwd: root, env: neutralEnvironment() }, (_, stdout, stderr) =>
      resolve({ exitCode: child.exitCode ?? 1, output: stdout + stderr }),
    );
  });
}

async function resultIn(folder: string) {
  const [name] = await readdir(folder);
  const files = await readdir(join(folder, name!));
  expect(files.toSorted()).toEqual(['index.html', 'report.md', 'result.json']);
  return JSON.parse(await readFile(join(folder, name!, 'result.json'), 'utf8'));
}

test('runs without Mininet, and verifies the result', async () => {
  const out = join(directory.path, 'loopback');
  const { exitCode, output } = await lab(
    'celebrity',
    '--network',
    'none',
    '--clients',
    '10',
    '--hosts',
    '2',
    '--duration',
    '6',
    '--out',
    out,
  );
  expect(exitCode, output).toBe(0);
  const { load, verified } = await resultIn(out);
  expect(verified.sound).toBe(true);
  expect(load.whole.pushes.count).toBeGreaterThan(5);
});

test.skipIf(!hasMininet)('partitions an actor node on links with the requested delay, and loses no data', async () => {
  const out = join(directory.path, 'mininet');
  const sizes = ['--clients', '8', '--hosts', '8', '--duration', '16', '--delay', '30', '--jitter', '20', '--cpu', '50'];
  const { exitCode, output } = await lab('cut-actors', ...sizes, '--out', out);
  expect(exitCode, output).toBe(0);
  const documented = findExample(readPage('README.md'), 'cut-actors').output.replace('lab-results', out);
  for (const line of documented.split('\n')) expect(output).toMatch(outputPattern(line));
  expect(readdirSync('/sys/fs/cgroup', { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('starling-lab'))).toEqual([]);
  const { network, faults, verified, cpu, toLast } = await resultIn(out);
  expect(Math.max(...cpu.map((second: Record<string, number>) => second['gateways'] ?? 0))).toBeLessThan(1.2);
  expect(toLast.count).toBeGreaterThan(5);
  expect(network.measured[0]).toMatchObject({ wantedRttMs: 60, loss: 0 });
  // Jitter affects individual packets, but not the mean.
  expectTiming(Math.abs(network.measured[0].rttMs - 60)).toBeLessThan(14);
  expect(faults).toMatchObject([{ kind: 'silent cut', at: expect.stringMatching(/^actors/) }]);
  expect(verified.sound).toBe(true);
});

describe('validates its arguments before setting anything up', () => {
  test.each([
    [['calm'], /there is no scenario "calm": choose one of signup-follow-feed/],
    [['mix', '--topology', 'ring'], /--topology must be tree or two-sites/],
    [['mix', '--clients', 'many'], /--clients: "many" is not a number/],
    [['mix', '--speed', '3'], /Unknown option '--speed'/],
    [['mix', '--jitter', '50'], /--jitter 50 needs a --delay of at least 50/],
    [['mix', '--loss', '0,200'], /--loss: "200" is not a number from 0 to 100/],
    [['./nobody-wrote-it.ts'], /the scenario cannot be read/],
    [['pages', 'tides'], /there is no page "tides": choose one of original/],
  ])('%s', async (args, message) => {
    const { exitCode, output } = await lab(...args, '--network', 'none');
    expect([exitCode, output]).toEqual([2, expect.stringMatching(message)]);
  });
});

test.skipIf(!hasLinter)('the Mininet scripts pass pylint', async () => {
  const files = ['links', 'network', 'topologies'].map((name) => `${name}.py`);
  const options = ['--disable=missing-module-docstring,missing-function-docstring,missing-class-docstring', '--max-line-length=150'];
  const output = await new Promise<string>((resolve) => {
    execFile('/usr/bin/python3', ['-m', 'pylint', '--score=n', ...options, ...files], { cwd: join(root, 'lab/mininet') }, (_, text) =>
      resolve(text),
    );
  });
  expect(output).toBe('');
});
