import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import type { Readable } from 'node:stream';
import type { Clock } from '../../platform/clock.ts';
import type { StartedProcesses } from './orphans.ts';
import { showLines } from './readable-log.ts';
import type { ClusterOutput } from './output.ts';

/** Pause before a process that ended is started again. Its shards move in less than 3 s, which people shall see. */
const restartPauseMs = 6_000;

/** How long a process may take to stop before it is killed. */
const stopTimeoutMs = 25_000;

export interface Program {
  readonly name: string;
  readonly command: string;
  readonly args: readonly string[];
  readonly env: NodeJS.ProcessEnv;
  /** Which of its lines are shown: all by default. */
  readonly shows?: (line: string) => boolean;
}

/** Keeps programs running: one that ends is started again after a pause. */
export interface Processes {
  start(program: Program): void;
  /** Ends a program, which is then started again. */
  restart(name: string): void;
  /** Stops one after the other, the last started first. One that takes too long is killed. */
  stop(): Promise<void>;
}

interface Slot {
  readonly name: string;
  child: ChildProcess | undefined;
  ended: Promise<void>;
}

export function superviseProcesses(ports: {
  output: ClusterOutput;
  clock: Clock;
  started: StartedProcesses;
  spawn?: typeof spawn;
}): Processes {
  const { output, clock, started } = ports;
  const spawnProcess = ports.spawn ?? spawn;
  const stopping = new AbortController();
  const running: Slot[] = [];
  // With a second Ctrl-C this process exits at once, and must leave none of them.
  const endAll = (): void => {
    for (const { child } of running) child?.kill('SIGKILL');
  };
  process.once('exit', endAll);

  async function keep(program: Program, slot: Slot): Promise<void> {
    const { name, command, args, env } = program;
    while (!stopping.signal.aborted) {
      // `detached`: Ctrl-C reaches only this process, which then stops the others in order.
      const child = spawnProcess(command, args, { env, stdio: ['ignore', 'pipe', 'pipe'], detached: true });
      slot.child = child;
      // Without streams, the program could not be started, and the error comes a moment later.
      for (const stream of [child.stdout, child.stderr] as (Readable | undefined)[]) if (stream) showLines(stream, program, output);
      const ended = new Promise<string>((resolve) => {
        child.once('error', (error) => resolve(`cannot be run: ${error.message}`));
        child.once('close', (code, signal) => resolve(signal === null ? `ended with exit code ${code}` : `was ended by ${signal}`));
      });
      if (child.pid !== undefined) {
        // An error here, as on a full disk, must not end the cluster. It only matters when we are killed: the next start does not find this process.
        await started.note(name, child.pid).catch((error: Error) => output.print(`${output.bold(name)} is not noted: ${error.message}`));
        output.print(`${output.bold(name)} runs with pid ${child.pid}`);
      }
      const how = await ended;
      slot.child = undefined;
      if (stopping.signal.aborted) return;
      output.print(`${output.bold(name)} ${how}; it is started again in ${restartPauseMs / 1000} s`);
      await clock.sleep(restartPauseMs, stopping.signal);
    }
  }

  return {
    start(program) {
      const slot: Slot = { name: program.name, child: undefined, ended: Promise.resolve() };
      slot.ended = keep(program, slot);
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
      process.off('exit', endAll);
    },
  };
}
