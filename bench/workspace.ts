import { mkdtempSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { descendantsOf, listProcesses, type ProcessInfo } from './processes.ts';

export const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

const trackEveryMs = 1_000;
const stopWithinMs = 10_000;

/** The identities of all descendants seen so far. A server whose parent has crashed is no longer a descendant, but must be stopped too. */
const started = new Set<string>();

/**
 * Creates the folder for all temporary files of this process and its children. When this process exits, whether normally, on a signal, on a
 * closed pipe or with an uncaught error, it stops every process that it started and removes the folder.
 */
export function openWorkspace(): string {
  const exitAs = (signal: NodeJS.Signals) => () => process.exit(128 + constants.signals[signal]);
  for (const signal of stopSignals) process.on(signal, exitAs(signal));
  for (const stream of [process.stdout, process.stderr]) stream.on('error', exitAs('SIGPIPE'));
  const folder = mkdtempSync(join(tmpdir(), 'starling-bench-'));
  process.env['TMPDIR'] = folder;
  setInterval(trackProcesses, trackEveryMs).unref();
  process.prependListener('exit', () => {
    stopProcesses(trackProcesses);
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  });
  return folder;
}

/** Records and returns the running processes that this one has started, directly or indirectly. */
export function trackProcesses(): readonly ProcessInfo[] {
  const all = listProcesses();
  const roots = all.filter(({ pid, identity }) => pid === process.pid || started.has(identity));
  for (const { identity } of roots.flatMap(({ pid }) => descendantsOf(pid, all))) started.add(identity);
  return all.filter(({ identity, isZombie }) => started.has(identity) && !isZombie);
}

/** Stops the servers whose parent has crashed. */
export function stopOrphans(): void {
  stopProcesses(() => {
    const running = trackProcesses();
    const descendants = descendantsOf(process.pid, running);
    return running.filter((each) => !descendants.includes(each));
  });
}

/** The data is about to be deleted, so no server needs a graceful shutdown. */
function stopProcesses(list: () => readonly ProcessInfo[]): void {
  const deadline = performance.now() + stopWithinMs;
  // Suspend the supervisors first, so that none starts a server between the listing and its own end.
  for (const { pid, name } of list()) if (name !== 'postgres') send(pid, 'SIGSTOP');
  for (let running = list(); running.length > 0; running = list()) {
    const isLate = performance.now() > deadline;
    // SIGQUIT is PostgreSQL's immediate shutdown. SIGKILL would leak its shared memory.
    for (const { pid, name } of running) {
      send(pid, name === 'postgres' && !isLate ? 'SIGQUIT' : 'SIGKILL');
      send(pid, 'SIGCONT');
    }
    if (isLate) return;
    // An exit handler cannot await a timer.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
  }
}

function send(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has exited since it was listed.
  }
}
