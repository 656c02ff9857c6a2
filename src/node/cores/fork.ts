import cluster from 'node:cluster';
import { fileURLToPath } from 'node:url';
import { settlesWithin, type Clock } from '../../platform/clock.ts';
import { Pipe, type Frame, type Remote } from './pipe.ts';
import type { WorkerRole, WorkerService } from './worker.ts';
import { ConfigError } from '../../config/config.ts';

/** The main process's handle to a worker process. */
export interface Forked {
  readonly pipe: Pipe;
  readonly worker: Remote<WorkerService>;
  /** Resolves when the worker accepts calls, or has exited. */
  readonly loaded: Promise<unknown>;
  /** Resolves with the reason when the worker exits. */
  readonly ended: Promise<WorkerEnded>;
  end(): Promise<void>;
}

export class WorkerEnded extends Error {
  readonly code = 'WORKER_ENDED';
  override readonly name = 'WorkerEnded';
}

/**
 * A worker that is unresponsive for this long is killed. Its clients would otherwise wait forever while the other processes pass health
 * checks.
 */
const pingTimeoutSeconds = 60;
const pingIntervalMs = 5_000;
const exitMs = 2_000;

export function forkWorker(program: URL, role: WorkerRole, clock: Clock): Forked {
  if (!cluster.isPrimary)
    throw new ConfigError('--cores: a worker of node:cluster (as in the cluster mode of PM2) cannot start workers: use 1');
  // Use round robin, because the operating system would send most connections to the same few gateways.
  cluster.schedulingPolicy = cluster.SCHED_RR;
  cluster.setupPrimary({ exec: fileURLToPath(program), args: [role], stdio: ['ignore', 'inherit', 'inherit', 'ipc'] });
  const forked = cluster.fork();
  const child = forked.process;
  // A write fails only if the process has exited, which is handled below.
  const pipe = new Pipe((frames) => child.send(frames, () => undefined));
  child.on('message', (frames: Frame[]) => pipe.receive(frames));
  const worker = pipe.remote<WorkerService>('worker');
  const kill = () => void child.kill('SIGKILL');
  let isHung = false;
  let isOnline = false;
  forked.once('online', () => (isOnline = true));

  const ended = new Promise<string>((resolve) => {
    child.once('exit', (code, signal) =>
      resolve(isHung ? `hung for ${pingTimeoutSeconds} s` : `ended with ${signal ?? `exit code ${code}`}`),
    );
    forked.on('error', (error) => child.pid === undefined && resolve(`could not be started: ${error.message}`));
  }).then((reason) => {
    const error = new WorkerEnded(`${role === 'gateway' ? 'a gateway' : 'the projection'} worker ${reason}`);
    pipe.close(error);
    return error;
  });
  const loaded = Promise.race([ended, new Promise((resolve) => pipe.serve('fork', { loaded: resolve }))]);

  async function watch(): Promise<void> {
    while (!pipe.closed.aborted) {
      const pong = worker.ping();
      // Count in one-second steps, so that time during which the whole node was suspended is ignored.
      for (let seconds = 1; !(await settlesWithin(1_000, pong, clock)); seconds++) {
        isHung = seconds >= pingTimeoutSeconds;
        if (isHung) return kill();
      }
      await clock.sleep(pingIntervalMs, pipe.closed);
    }
  }
  void loaded.then(watch);

  return {
    pipe,
    worker,
    loaded,
    ended,
    async end() {
      // Node.js prints a stack trace if a worker is disconnected while it boots, which would hide the reason why the start failed.
      if (!isOnline) kill();
      else if (child.connected) child.disconnect();
      if (!(await settlesWithin(exitMs, ended, clock))) kill();
      await ended;
    },
  };
}
