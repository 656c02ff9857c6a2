import { type Socket, createConnection } from 'node:net';
import { type ControlRequest, parseReply } from './protocol.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import type { Progress } from '../runtime/context.ts';

/** Nothing is listening on the control socket, so Starling is not running on that data directory. */
export class NotRunning extends Error {
  readonly code = 'NOT_RUNNING';
  override readonly name = 'NotRunning';
}

export interface RequestOptions {
  /** Aborting cancels the operation. */
  readonly signal: AbortSignal;
  readonly report: (progress: Progress) => void;
  /** Idle timeout. By default there is none. */
  readonly idleTimeoutMs?: number;
}

/**
 * Runs an operation in the node that listens on the socket.
 * @throws {NotRunning}
 * @throws {OperationFailed}
 */
export async function requestOperation(path: string, request: ControlRequest, options: RequestOptions): Promise<unknown> {
  const socket = await connect(path);
  const cancel = (): void => void socket.destroy();
  options.signal.addEventListener('abort', cancel, { once: true });
  // The kernel accepts connections even for a frozen process, which then never replies.
  let timedOut = false;
  socket.setTimeout(options.idleTimeoutMs ?? 0, () => {
    timedOut = true;
    socket.destroy();
  });
  // An error also ends the connection, which is handled below.
  socket.on('error', () => undefined);
  if (options.signal.aborted) cancel();
  else socket.write(`${JSON.stringify(request)}\n`);
  try {
    for await (const line of readLines(socket)) {
      const reply = parseReply(line);
      if (reply === undefined)
        throw new OperationFailed(
          'BAD_REPLY',
          'the running node sent an unrecognized reply: check that it has the same version as this command',
        );
      if ('progress' in reply) options.report(reply.progress);
      else if ('result' in reply) return reply.result;
      else throw new OperationFailed(reply.error.code, reply.error.message);
    }
  } finally {
    options.signal.removeEventListener('abort', cancel);
    socket.destroy();
  }
  if (options.signal.aborted) throw new OperationFailed('CANCELLED', 'cancelled');
  if (timedOut)
    throw new OperationFailed(
      'NO_ANSWER',
      `the running node did not respond for ${options.idleTimeoutMs! / 1_000} s: check whether the process, its event log or its database is stuck`,
    );
  throw new OperationFailed('CONNECTION_LOST', 'the connection to the running node was lost before the job finished');
}

/**
 * @throws {NotRunning}
 * @throws {OperationFailed} when the socket belongs to another user.
 */
async function connect(path: string): Promise<Socket> {
  const socket = createConnection(path);
  await new Promise<void>((resolve, reject) => {
    socket.once('connect', resolve);
    socket.once('error', (cause: NodeJS.ErrnoException) => {
      const hasNoListener = cause.code === 'ENOENT' || cause.code === 'ECONNREFUSED' || cause.code === 'ENOTSOCK';
      if (hasNoListener) return reject(new NotRunning('Starling is not running on this data directory', { cause }));
      const forbidden = `permission denied for ${path}: run the command as the user that runs Starling`;
      reject(cause.code === 'EACCES' || cause.code === 'EPERM' ? new OperationFailed('FORBIDDEN', forbidden, { cause }) : cause);
    });
  });
  return socket;
}

async function* readLines(socket: Socket): AsyncGenerator<string> {
  let rest = '';
  try {
    for await (const chunk of socket.setEncoding('utf8')) {
      const lines = (rest + (chunk as string)).split('\n');
      rest = lines.pop()!;
      yield* lines;
    }
  } catch {
    // A reset by the node and a local destroy both count as the end of the input.
  }
}
