import cluster from 'node:cluster';
import { fileURLToPath } from 'node:url';
import { settlesWithin } from '../../platform/clock.ts';
import type { Clock } from '../../platform/clock.ts';
import { Channel } from './channel.ts';
import type { Frame, Remote } from './channel.ts';
import type { WorkerRole, WorkerService } from './worker.ts';

/** A worker process, as the main one holds it. */
export interface Forked {
  readonly channel: Channel;
  readonly worker: Remote<WorkerService>;
  /** Resolves when it takes calls, or has ended. */
  readonly loaded: Promise<unknown>;
  /** Resolves when it has ended, with how. */
  readonly ended: Promise<WorkerEnded>;
  end(): Promise<void>;
}

export class WorkerEnded extends Error {
  readonly code = 'WORKER_ENDED';
  override readonly name = 'WorkerEnded';
}

/** A worker that is silent for so long is ended: its clients would wait for ever, while the others say that all is well. */
const silentSecondsMax = 60;
const pingEveryMs = 5_000;
const exitMs = 2_000;

export function forkWorker(program: URL, role: WorkerRole, clock: Clock): Forked {
  // Left to the system, most connections would go to the same few gateways.
  cluster.schedulingPolicy = cluster.SCHED_RR;
  cluster.setupPrimary({ exec: fileURLToPath(program), args: [role], stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
  const forked = cluster.fork();
  const child = forked.process;
  // A write fails only when the process has ended, which is told below.
  const channel = new Channel((frames) => child.send(frames, () => undefined));
  child.on('message', (frames: Frame[]) => channel.receive(frames));
  const worker = channel.remote<WorkerService>('worker');
  const kill = () => void child.kill('SIGKILL');
  let hangs = false;

  const ended = new Promise<string>((resolve) => {
    child.once('exit', (code, signal) => resolve(hangs ? `hung for ${silentSecondsMax} s` : `ended with ${signal ?? `exit code ${code}`}`));
    forked.on('error', (error) => child.pid === undefined && resolve(`could not be started: ${error.message}`));
  }).then((how) => {
    const error = new WorkerEnded(`the process of ${role === 'gateway' ? 'a gateway' : 'the read models'} ${how}`);
    channel.close(error);
    return error;
  });
  const loaded = Promise.race([ended, new Promise((resolve) => channel.serve('fork', { loaded: resolve }))]);

  async function watch(): Promise<void> {
    while (!channel.closed.aborted) {
      const answer = worker.ping();
      // Counted in steps, so that the time does not count in which all processes were suspended.
      for (let seconds = 1; !(await settlesWithin(1_000, answer, clock)); seconds++) {
        hangs = seconds >= silentSecondsMax;
        if (hangs) return kill();
      }
      await clock.sleep(pingEveryMs, channel.closed);
    }
  }
  void loaded.then(watch);

  return {
    channel,
    worker,
    loaded,
    ended,
    async end() {
      if (child.connected) child.disconnect();
      if (!(await settlesWithin(exitMs, ended, clock))) kill();
      await ended;
    },
  };
}
