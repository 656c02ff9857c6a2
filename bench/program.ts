import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { nodeOptions } from '../src/operations/cluster/node-options.ts';
import { settlesWithin, systemClock } from '../src/platform/clock.ts';
import { neutralEnvironment } from '../test/support/neutral-environment.ts';
import type { MemoryLimit } from '../lab/memory-limit.ts';

const starling = fileURLToPath(new URL('../bin/starling.js', import.meta.url));
const stopMs = 20_000;

export type Program = ReturnType<typeof startProgram>;

/** Runs a `starling` command with the Node options of `npm start`, and writes its output to `file`. It can run under a memory limit. */
export function startProgram(args: readonly string[], file: string, env: Readonly<Record<string, string>> = {}, limit?: MemoryLimit) {
  const out = openSync(file, 'w');
  const isLoad = args[0] === 'load';
  // With these options, the load generator's small heap would get a full collection every second, which would be measured as server
  // latency.
  const command = [process.execPath, ...(isLoad ? [] : optionsUnder(limit)), starling, ...args] as const;
  const [program, ...rest] = limit?.command(command) ?? command;
  const child = spawn(program, rest, {
    env: { ...neutralEnvironment(), ...env },
    stdio: ['ignore', out, out],
    // Linux divides CPU time between sessions first. The load generator represents other machines, so it must not use the node's share.
    detached: isLoad,
  });
  closeSync(out);
  let peakMb = 0;
  const sampling = setInterval(() => (peakMb = Math.max(peakMb, peakMbOf(String(child.pid)))), 500);
  const ended = once(child, 'exit').finally(() => clearInterval(sampling));
  const output = () => readFileSync(file, 'utf8');

  async function stop(): Promise<void> {
    child.kill('SIGINT');
    if (!(await settlesWithin(stopMs, ended, systemClock))) child.kill('SIGKILL');
    await ended;
  }

  return {
    pid: child.pid!,
    output,
    stop,
    peakMb: () => peakMb,
    isRunning: () => child.exitCode === null && child.signalCode === null,
    /** @throws unless the process exits with code 0 within `ms`. */
    async succeeds(ms: number): Promise<void> {
      if (!(await settlesWithin(ms, ended, systemClock))) {
        await stop();
        throw new Error(`stopped after ${Math.round(ms / 1_000)} s: see ${file}`);
      }
      if (child.exitCode !== 0) throw new Error(`exited with ${child.exitCode ?? child.signalCode}: ${output().slice(-300).trim()}`);
    },
  };
}

function optionsUnder(limit: MemoryLimit | undefined): readonly string[] {
  if (limit === undefined) return nodeOptions;
  const [program, ...args] = limit.command([process.execPath, join(starling, '../node-options.js')]);
  return execFileSync(program, args, { encoding: 'utf8' }).trim().split(' ');
}

/** Runs `starling start` until it prints its address. */
export async function startNode(
  data: string,
  file: string,
  more: readonly string[] = [],
  limit?: MemoryLimit,
  env: Readonly<Record<string, string>> = {},
): Promise<Program & { readonly url: string }> {
  const node = startProgram(['start', '--data', data, '--port', '0', '--rates', 'off', ...more], file, env, limit);
  while (node.isRunning()) {
    const url = /GraphQL +(http:\/\/\S+)\/graphql/.exec(node.output())?.[1];
    if (url !== undefined) return { ...node, url };
    await sleep(50);
  }
  throw new Error(`Starling did not start: ${node.output()}`);
}

/** The peak memory of a process and its descendants, excluding PostgreSQL. */
function peakMbOf(pid: string): number {
  const status = read(`/proc/${pid}/status`);
  if (/^Name:\s+postgres/.test(status)) return 0;
  const children: string[] = read(`/proc/${pid}/task/${pid}/children`).match(/\d+/g) ?? [];
  return children.reduce((sum, child) => sum + peakMbOf(child), Number(/VmHWM:\s+(\d+)/.exec(status)?.[1] ?? 0) / 1_024);
}

function read(file: string): string {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    // The process has ended.
    return '';
  }
}
