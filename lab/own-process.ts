import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readProcessIdentity } from '../src/platform/disk/process-identity.ts';
import { removeCpuLimits } from './cpu-limit.ts';
import type { LabOptions } from './options.ts';
import { exitCodes } from './verdict.ts';

/** Passes the working folder to the child process. */
const folderVariable = 'STARLING_LAB_FOLDER';
const prefix = 'starling-lab-';
const signals = ['SIGINT', 'SIGTERM'] as const;

/** The run's working folder. Set only in the child process. */
export const folderOfRun = process.env[folderVariable];

/**
 * Runs an experiment in a child process, and resolves with its exit code. With Mininet, the child gets its own namespaces, so the host's
 * network is unchanged and everything exits with it, even after SIGKILL. On SIGINT or SIGTERM, the child stops and saves its partial
 * results.
 */
export async function inOwnProcess(argv: readonly string[], network: LabOptions['network']): Promise<number> {
  await removeLeftOvers();
  const program = [process.execPath, ...process.execArgv, process.argv[1]!, ...argv];
  const unshare = ['setpriv', '--pdeathsig', 'KILL', 'unshare', '--net', '--pid', '--fork', '--mount-proc', '--kill-child', '--'];
  const [command, ...rest] = network === 'none' ? program : [...unshare, ...program];
  const folder = await mkdtemp(join(tmpdir(), `${prefix}${await ownerName(process.pid)}-`));
  // Use a separate session, or Ctrl-C would stop the servers before the clients have written their results.
  const child = spawn(command!, rest, {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
    detached: true,
    env: { ...process.env, [folderVariable]: folder },
  });
  let isStopped = false;
  const stop = () => {
    isStopped = true;
    if (child.connected) child.send('stop');
  };
  for (const signal of signals) process.on(signal, stop);
  try {
    const [code] = (await once(child, 'exit')) as [number | null];
    await rm(folder, { recursive: true, force: true });
    removeCpuLimits();
    return isStopped ? exitCodes['stopped early'] : (code ?? 1);
  } finally {
    for (const signal of signals) process.off(signal, stop);
  }
}

/** In the child, returns a signal that aborts when the parent requests a stop. The child exits immediately if the parent dies. */
export function listenForStop(): AbortSignal {
  const stopping = new AbortController();
  process.once('message', () => stopping.abort());
  process.once('disconnect', () => process.exit(1));
  return stopping.signal;
}

/** Removes the folders of killed runs. Each folder's name identifies its process. */
export async function removeLeftOvers(parent = tmpdir()): Promise<void> {
  for (const name of await readdir(parent)) {
    const [, owner, pid] = /^starling-lab-((\d+)-\d*)-\w+$/.exec(name) ?? [];
    if (owner === undefined || owner === (await ownerName(Number(pid)))) continue;
    // Another user's folder cannot be removed.
    await rm(join(parent, name), { recursive: true, force: true }).catch(() => undefined);
  }
}

/** Identifies a process even if its pid is reused. Returns undefined if it has exited. */
export async function ownerName(pid: number): Promise<string | undefined> {
  const found = await readProcessIdentity(pid);
  return found && `${pid}-${found.start}`;
}
