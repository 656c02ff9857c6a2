import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { identityOf } from '../src/platform/disk/process-identity.ts';
import { removeCpuLimits } from './cpu-limit.ts';
import type { LabOptions } from './options.ts';
import { exitCodes } from './verdict.ts';

/** Names the folder for the files of a run, to the process that makes it. */
const folderVariable = 'STARLING_LAB_FOLDER';
const prefix = 'starling-lab-';
const signals = ['SIGINT', 'SIGTERM'] as const;

/** In the process that makes a run: the folder for its files. */
export const folderOfRun = process.env[folderVariable];

/**
 * Makes a run in a process of its own, and resolves with its exit code. With Mininet it has namespaces of its own: everything ends with it, also after
 * kill -9, and nothing of the machine changes. A signal stops it, and it keeps what it has.
 */
export async function inOwnProcess(argv: readonly string[], network: LabOptions['network']): Promise<number> {
  await removeLeftOvers();
  const program = [process.execPath, ...process.execArgv, process.argv[1]!, ...argv];
  const own = ['setpriv', '--pdeathsig', 'KILL', 'unshare', '--net', '--pid', '--fork', '--mount-proc', '--kill-child', '--'];
  const [command, ...rest] = network === 'none' ? program : [...own, ...program];
  const folder = await mkdtemp(join(tmpdir(), `${prefix}${await ownerName(process.pid)}-`));
  // In a session of its own: Ctrl-C in a terminal would end the servers before the clients have told what they saw.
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

/** In the process that makes a run: somebody stops it. It ends at once when the one that started it is gone. */
export function stoppedFromOutside(): AbortSignal {
  const stopping = new AbortController();
  process.once('message', () => stopping.abort());
  process.once('disconnect', () => process.exit(1));
  return stopping.signal;
}

/** Folders of runs that were killed. Their names tell whose they were. */
export async function removeLeftOvers(parent = tmpdir()): Promise<void> {
  for (const name of await readdir(parent)) {
    const [, owner, pid] = /^starling-lab-((\d+)-\d*)-\w+$/.exec(name) ?? [];
    if (owner === undefined || owner === (await ownerName(Number(pid)))) continue;
    // One of another user stays.
    await rm(join(parent, name), { recursive: true, force: true }).catch(() => undefined);
  }
}

/** Tells a process from a later one with the same pid. Undefined when it has ended. */
export async function ownerName(pid: number): Promise<string | undefined> {
  const found = await identityOf(pid);
  return found && `${pid}-${found.start}`;
}
