import { spawn, type ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import type { Clock } from '../../platform/clock.ts';
import type { PidFiles } from './orphans.ts';
import { showLines } from './readable-log.ts';
import type { ClusterOutput } from './output.ts';

/** Delay before an exited process is restarted. It is long enough to watch the failover of its shards, which takes under 3 s. */
const restartDelayMs = 6_000;

/** How long a process may take to stop before it is killed. */
const stopTimeoutMs = 25_000;

export interface Program {
  readonly name: string;
  readonly command: string;
  readonly args: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** File descriptors that the process keeps open. */
  readonly inherited?: readonly number[];
  /** Filters the program's output. By default, every line is shown. */
  readonly shows?: (line: string) => boolean;
}

/** Supervises programs, and restarts any that exit. */
export interface Supervisor {
  start(program: Program): void;
  restart(name: string): void;
  /** Stops the programs in reverse start order, killing any that exceed the timeout. */
  stop(): Promise<void>;
}

interface Slot {
  readonly name: string;
  child: ChildProcess | undefined;
  ended: Promise<void>;
}

export function superviseProcesses(ports: { output: ClusterOutput; clock: Clock; started: PidFiles; spawn?: typeof spawn }): Supervisor {
  const { output, clock, started } = ports;
  const spawnProcess = ports.spawn ?? spawn;
  const stopping = new AbortController();
  const running: Slot[] = [];
  // A second Ctrl-C exits this process immediately, which must not leave any children running.
  const killAll = (): void => {
    for (const { child } of running) child?.kill('SIGKILL');
  };
  process.once('exit', killAll);

  async function supervise(program: Program, slot: Slot): Promise<void> {
    const { name, command, args, env, inherited = [] } = program;
    while (!stopping.signal.aborted) {
      // `detached`: Ctrl-C reaches only this process, which then stops the others in order.
      const child = spawnProcess(command, args, { env, stdio: ['ignore', 'pipe', 'pipe', ...inherited], detached: true });
      slot.child = child;
      // The streams are missing if the spawn failed. The error event follows shortly.
      for (const stream of [child.stdout, child.stderr] as (Readable | undefined)[]) if (stream) showLines(stream, program, output);
      const ended = new Promise<string>((resolve) => {
        child.once('error', (error) => resolve(`cannot be run: ${error.message}`));
        child.once('close', (code, signal) => resolve(signal === null ? `exited with code ${code}` : `was killed by ${signal}`));
      });
      if (child.pid !== undefined) {
        // An error here, such as a full disk, must not stop the cluster. The pid file is only needed to find orphans after the supervisor
        // is killed.
        await started
          .record(name, child.pid)
          .catch((error: Error) => output.print(`${output.bold(name)} has no pid file: ${error.message}`));
        output.print(`${output.bold(name)} runs with pid ${child.pid}`);
      }
      const exitReason = await ended;
      slot.child = undefined;
      if (stopping.signal.aborted) return;
      output.print(`${output.bold(name)} ${exitReason}; restarting in ${restartDelayMs / 1000} s`);
      await clock.sleep(restartDelayMs, stopping.signal);
    }
  }

  return {
    start(program) {
      const slot: Slot = { name: program.name, child: undefined, ended: Promise.resolve() };
      slot.ended = supervise(program, slot);
      running.push(slot);
    },
    restart: (name) => void running.find((slot) => slot.name === name)?.child?.kill('SIGTERM'),
    async stop() {
      stopping.abort();
      for (const slot of running.toReversed()) {
        slot.child?.kill('SIGTERM');
        const done = new AbortController();
        void slot.ended.then(() => done.abort());
        await clock.sleep(stopTimeoutMs, done.signal);
        slot.child?.kill('SIGKILL');
        await slot.ended;
      }
      process.off('exit', killAll);
    },
  };
}
