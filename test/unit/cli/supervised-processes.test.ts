import { spawn, type SpawnOptions } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { expect, onTestFinished, test } from 'vitest';
import { superviseProcesses } from '../../../src/operations/cluster/processes.ts';
import type { Terminal } from '../../../src/cli/terminal/terminal.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { eventually } from '../../support/wait-for.ts';

function listen(): { readonly terminal: Terminal; readonly lines: string[] } {
  const lines: string[] = [];
  const same = (text: string) => text;
  return { terminal: { print: (line) => void lines.push(line), notice: () => {}, motion: false, bold: same, dim: same, red: same }, lines };
}

// Sleeps take no time in these tests.
const clock = { ...systemClock, sleep: (_ms: number, signal?: AbortSignal) => systemClock.sleep(0, signal) };

test('a process runs even if its pid file cannot be written, and is restarted when it exits', async () => {
  const { terminal, lines } = listen();
  const note = () => Promise.reject(new Error('ENOSPC: no space left on device'));
  const processes = superviseProcesses({ output: terminal, clock, started: { record: note, killOrphans: async () => [] } });
  onTestFinished(() => processes.stop());
  processes.start({ name: 'brief', command: process.execPath, args: ['-e', ''], env: {} });
  await eventually(() => lines.filter((line) => /brief runs with pid \d+/.test(line)).length >= 2, 'the process was restarted');
  expect(lines).toContain('brief has no pid file: ENOSPC: no space left on device');
  expect(lines.some((line) => line.startsWith('brief exited with code 0'))).toBe(true);
});

test('a process that fails to spawn with EMFILE is started later', async () => {
  const { terminal, lines } = listen();
  // Mimic Node: the child has no pid or streams, and emits the error asynchronously.
  let attempts = 0;
  const spawnLater = ((command: string, args: readonly string[], options: SpawnOptions) => {
    if (++attempts > 1) return spawn(command, args, options);
    const child = new EventEmitter();
    process.nextTick(() => child.emit('error', new Error('spawn EMFILE')));
    return child;
  }) as typeof spawn;
  const started = { record: async () => {}, killOrphans: async () => [] };
  const processes = superviseProcesses({ output: terminal, clock, started, spawn: spawnLater });
  onTestFinished(() => processes.stop());
  processes.start({ name: 'brief', command: process.execPath, args: ['-e', ''], env: {} });
  await eventually(() => lines.some((line) => /brief runs with pid \d+/.test(line)), 'the process has started');
  expect(lines[0]).toMatch(/^brief cannot be run: spawn EMFILE; restarting/);
});
