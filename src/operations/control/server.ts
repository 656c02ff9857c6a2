import { setMaxListeners } from 'node:events';
import { rm } from 'node:fs/promises';
import { type Socket, createServer } from 'node:net';
import type { Logger } from '../../platform/logger.ts';
import { type ControlReply, type ControlRequest, parseRequest } from './protocol.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import type { JobContext } from '../jobs/context.ts';

/** Longest request in bytes, and how long it may take to come. */
export const controlRequestBytesMax = 64 * 1024;
const controlRequestTimeoutMs = 10_000;

/** Connections at the same time: an operator runs a few commands, not more. */
export const controlConnectionsMax = 16;

/** Its result must be JSON. */
export type RunJob = (request: ControlRequest, context: JobContext) => Promise<unknown>;

export interface ControlServer {
  /** Cancels the jobs that run, waits for their end, and removes the socket. */
  close(): Promise<void>;
}

/**
 * Listens on a Unix socket that only its owner can open. The caller has the lock of the data directory,
 * so a socket that exists already was left by a process that was killed.
 */
export async function serveControl(path: string, runJob: RunJob, options: { logger: Logger }): Promise<ControlServer> {
  const stopping = new AbortController();
  const sockets = new Set<Socket>();
  const running = new Set<Promise<void>>();
  const server = createServer((socket) => {
    if (sockets.size >= controlConnectionsMax) return void socket.destroy();
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    const served = serveOne(socket, runJob, stopping.signal, options.logger).finally(() => running.delete(served));
    running.add(served);
  });
  await rm(path, { force: true });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    // `listen` makes the file before it returns. With `chmod` afterwards, others could open it for a moment.
    const umask = process.umask(0o177);
    try {
      server.listen(path, resolve);
    } finally {
      process.umask(umask);
    }
  });
  server.on('error', (error) => options.logger.error({ error: error.message }, 'control socket'));
  return {
    async close() {
      stopping.abort();
      const closed = new Promise<void>((resolve) => void server.close(() => resolve()));
      await Promise.all(running);
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}

async function serveOne(socket: Socket, runJob: RunJob, stopping: AbortSignal, logger: Logger): Promise<void> {
  const gone = new AbortController();
  const signal = AbortSignal.any([gone.signal, stopping]);
  // An import listens to it once for each command in flight.
  setMaxListeners(0, signal);
  socket.on('error', () => gone.abort());
  socket.once('close', () => gone.abort());
  let behind = false;
  socket.on('drain', () => (behind = false));
  const send = (reply: ControlReply): void => {
    if (!socket.destroyed) behind = !socket.write(`${JSON.stringify(reply)}\n`);
  };
  try {
    const request = parseRequest(await firstLine(socket, signal));
    logger.info({ job: request.job }, 'job begins');
    // A slow reader misses some progress: old news is not worth keeping.
    const result = await runJob(request, { signal, report: (progress) => void (behind || send({ progress })) });
    send({ result: result ?? null });
    logger.info({ job: request.job }, 'job ended');
  } catch (error) {
    if (signal.aborted && !stopping.aborted) logger.info({}, 'job cancelled');
    else if (!(error instanceof JobFailed)) logger.error({ error: (error as Error).stack }, 'job failed');
    send({ error: describeFailure(error, stopping) });
  } finally {
    socket.end();
  }
}

/** @throws {JobFailed} when the line is too long or does not come. */
function firstLine(socket: Socket, signal: AbortSignal): Promise<string> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    let bytes = 0;
    socket.setTimeout(controlRequestTimeoutMs, () => reject(new JobFailed('BAD_REQUEST', 'no request came')));
    signal.addEventListener('abort', () => reject(new JobFailed('CANCELLED', 'the connection was closed')), { once: true });
    socket.on('data', (part: Buffer) => {
      bytes += part.length;
      if (bytes > controlRequestBytesMax)
        return reject(new JobFailed('BAD_REQUEST', `a request has at most ${controlRequestBytesMax} bytes`));
      parts.push(part);
      if (!part.includes(10)) return;
      socket.setTimeout(0);
      socket.removeAllListeners('data');
      // Without reading on, the end of the connection would not be noticed.
      socket.resume();
      resolve(Buffer.concat(parts).toString('utf8').split('\n', 1)[0]!);
    });
  });
}

function describeFailure(error: unknown, stopping: AbortSignal): { code: string; message: string } {
  if (stopping.aborted) return { code: 'STOPPING', message: 'the running Starling stops; run the command again' };
  const { code, message } = error as { code?: unknown; message?: unknown };
  return { code: typeof code === 'string' ? code : 'INTERNAL', message: typeof message === 'string' ? message : String(error) };
}
