import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { descendantsOf, listProcesses } from '../../bench/processes.ts';
import { readRuns } from '../../bench/record.ts';
import { benchCommand } from '../support/bench-process.ts';
import { neutralEnvironment } from '../support/neutral-environment.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

/** Starts the benchmark, and waits until its output contains `text`. */
async function runUntil(text: string, ...scenarios: readonly string[]) {
  const [temporary, out] = [await tempDir('bench'), await tempDir('bench-out')];
  const child = spawn(process.execPath, [...benchCommand, ...scenarios, '--quick', '--out', out], {
    env: { ...neutralEnvironment(), TMPDIR: temporary },
  });
  const exited = once(child, 'exit');
  onTestFinished(async () => {
    child.kill();
    await exited;
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (chunk: string) => (output += chunk));
  await eventually(() => output.includes(text) || child.exitCode !== null, text, 180_000);
  const started = descendantsOf(child.pid!);
  expect(
    started.map(({ name }) => name),
    output,
  ).toContain('postgres');
  return {
    child,
    started,
    output: () => output,
    savedScenarios: () => readRuns(out)[0]!.results.map(({ scenario }) => scenario),
    async expectCleanExit(code: number): Promise<void> {
      expect(await exited, output).toEqual([code, null]);
      const identities = new Set(started.map(({ identity }) => identity));
      expect(listProcesses().filter(({ identity, isZombie }) => identities.has(identity) && !isZombie)).toEqual([]);
      // The TypeScript loader creates its cache before the benchmark starts.
      expect(await readdir(temporary)).toEqual([]);
    },
  };
}

test.each([
  ['SIGINT', 130, 'redis-server', 'peers', 'peers: plain-sql'],
  ['SIGTERM', 143, 'nats-server', 'cluster', 'cluster: one actor node'],
  ['SIGHUP', 129, 'postgres', 'home', 'import took'],
] as const)(
  'on %s, exits with %i, stops %s and keeps the results so far',
  { tags: 'costly' },
  async (signal, code, server, scenario, text) => {
    const run = await runUntil(text, 'import', scenario);
    expect(run.started.map(({ name }) => name)).toContain(server);
    run.child.kill(signal);
    await run.expectCleanExit(code);
    expect(run.output()).toMatch(/commands\/s \(.+ µs CPU\), baseline .+ µs CPU\)/);
    expect(run.savedScenarios()).toContain('import');
  },
);

test('stops all servers when its output is closed', { tags: 'costly' }, async () => {
  const run = await runUntil('import took', 'import', 'search', 'posts');
  run.child.stdout.destroy();
  await run.expectCleanExit(141);
});

test('continues after Starling crashes in one scenario, and stops its orphaned PostgreSQL', { tags: 'costly' }, async () => {
  const run = await runUntil('import took', 'import', 'home', 'apps');
  process.kill(run.started.find(({ name }) => name === 'postgres')!.parent, 'SIGKILL');
  await run.expectCleanExit(1);
  expect(run.output()).toContain('home failed');
  expect(run.savedScenarios()).toEqual(['import', 'apps']);
});
