import { rm } from 'node:fs/promises';
import { type Socket, createServer } from 'node:net';
import type { Logger } from '../../platform/logger.ts';
import { type ControlReply, type ControlRequest, parseRequest } from './protocol.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import type { OperationContext } from '../runtime/context.ts';
import { ImportFileError } from '../../import/text/import-file-error.ts';

export const controlRequestBytesMax = 64 * 1024;
const controlRequestTimeoutMs = 10_000;

/** An operator only runs a few commands concurrently. */
export const controlConnectionsMax = 16;

/** The result must be serializable as JSON. */
export type RunOperation = (request: ControlRequest, context: OperationContext) => Promise<unknown>;

export interface ControlServer {
  /** Cancels running operations, waits for them to finish, and removes the socket. */
  close(): Promise<void>;
}

/**
 * Listens on a Unix socket that only its owner can open. The caller holds the data directory's lock, so any existing socket file is stale.
 */
export async function serveControl(path: string, runOperation: RunOperation, options: { logger: Logger }): Promise<ControlServer> {
  const stopping = new AbortController();
  const sockets = new Set<Socket>();
  const running = new Set<Promise<void>>();
  const server = createServer((socket) => {
    if (sockets.size >= controlConnectionsMax) return void socket.destroy();
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
    const served = handleConnection(socket, runOperation, stopping.signal, options.logger).finally(() => running.delete(served));
    running.add(served);
  });
  await rm(path, { force: true });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    // `listen` creates the file synchronously. Using `chmod` afterwards would briefly let other users connect.
    const umask = process.umask(0o177);
    try {
      server.listen(path, resolve);
    } finally {
      process.umask(umask);
    }
  });
  server.on('error', (error) => options.logger.error({ error: error.message }, 'control socket error'));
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

async function handleConnection(socket: Socket, runOperation: RunOperation, stopping: AbortSignal, logger: Logger): Promise<void> {
  const disconnected = new AbortController();
  const signal = AbortSignal.any([disconnected.signal, stopping]);
  socket.on('error', () => disconnected.abort());
  socket.once('close', () => disconnected.abort());
  let needsDrain = false;
  socket.on('drain', () => (needsDrain = false));
  const send = (reply: ControlReply): void => {
    if (!socket.destroyed) needsDrain = !socket.write(`${JSON.stringify(reply)}\n`);
  };
  try {
    const request = parseRequest(await readFirstLine(socket, signal));
    // A container's health check asks for the status every few seconds.
    const level = request.job === 'status' ? 'debug' : 'info';
    logger[level]({ job: request.job }, 'job started');
    // Progress updates are dropped under backpressure, because the next one supersedes them.
    const result = await runOperation(request, { signal, report: (progress) => void (needsDrain || send({ progress })) });
    send({ result: result ?? null });
    logger[level]({ job: request.job }, 'job finished');
  } catch (error) {
    if (signal.aborted && !stopping.aborted) logger.info({}, 'job cancelled');
    else if (error instanceof OperationFailed || error instanceof ImportFileError) logger.info({ code: error.code }, 'job rejected');
    else logger.error({ error: (error as Error).stack }, 'job failed');
    send({ error: describeFailure(error, stopping) });
  } finally {
    socket.end();
  }
}

/** @throws {OperationFailed} if the line is too long or does not arrive in time. */
function readFirstLine(socket: Socket, signal: AbortSignal): Promise<string> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    let bytes = 0;
    socket.setTimeout(controlRequestTimeoutMs, () => reject(new OperationFailed('BAD_REQUEST', 'timed out waiting for a request')));
    signal.addEventListener('abort', () => reject(new OperationFailed('CANCELLED', 'the connection was closed')), { once: true });
    socket.on('data', (part: Buffer) => {
      bytes += part.length;
      if (bytes > controlRequestBytesMax)
        return reject(new OperationFailed('BAD_REQUEST', `a request can be at most ${controlRequestBytesMax} bytes`));
      parts.push(part);
      if (!part.includes(10)) return;
      socket.setTimeout(0);
      socket.removeAllListeners('data');
      // Keep reading, or a disconnect would go unnoticed.
      socket.resume();
      resolve(Buffer.concat(parts).toString('utf8').split('\n', 1)[0]!);
    });
  });
}

function describeFailure(error: unknown, stopping: AbortSignal): { code: string; message: string } {
  if (stopping.aborted) return { code: 'STOPPING', message: 'the node is shutting down: run the command again' };
  const { code, message } = error as { code?: unknown; message?: unknown };
  return { code: typeof code === 'string' ? code : 'INTERNAL', message: typeof message === 'string' ? message : String(error) };
}
