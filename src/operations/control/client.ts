import { type Socket, createConnection } from 'node:net';
import { type ControlRequest, parseReply } from './protocol.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import { type Progress } from '../jobs/context.ts';

/** Nobody listens on the control socket, so no Starling runs on that data directory. */
export class NotRunning extends Error {
  readonly code = 'NOT_RUNNING';
  override readonly name = 'NotRunning';
}

export interface RequestOptions {
  /** Aborting cancels the job. */
  readonly signal: AbortSignal;
  readonly report: (progress: Progress) => void;
  /** How long the node may say nothing. Without it, there is no limit. */
  readonly silentMs?: number;
}

/** Runs a job in the node that listens on the socket. @throws {NotRunning} @throws {JobFailed} */
export async function requestJob(path: string, request: ControlRequest, options: RequestOptions): Promise<unknown> {
  const socket = await connect(path);
  const cancel = (): void => void socket.destroy();
  options.signal.addEventListener('abort', cancel, { once: true });
  // The system accepts connections for a process that stands still, and that process answers none.
  let silent = false;
  socket.setTimeout(options.silentMs ?? 0, () => {
    silent = true;
    socket.destroy();
  });
  // An error also ends the connection, which is handled below.
  socket.on('error', () => undefined);
  if (options.signal.aborted) cancel();
  else socket.write(`${JSON.stringify(request)}\n`);
  try {
    for await (const line of linesOf(socket)) {
      const reply = parseReply(line);
      if (reply === undefined)
        throw new JobFailed('BAD_REPLY', 'the running Starling answered in a way that this one does not know: are both of one version?');
      if ('progress' in reply) options.report(reply.progress);
      else if ('result' in reply) return reply.result;
      else throw new JobFailed(reply.error.code, reply.error.message);
    }
  } finally {
    options.signal.removeEventListener('abort', cancel);
    socket.destroy();
  }
  if (options.signal.aborted) throw new JobFailed('CANCELLED', 'cancelled');
  if (silent)
    throw new JobFailed(
      'NO_ANSWER',
      `the running Starling said nothing for ${options.silentMs! / 1_000} s: does it stand still, or its log or database?`,
    );
  throw new JobFailed('CONNECTION_LOST', 'the running Starling went away before the job ended');
}

/** @throws {NotRunning} @throws {JobFailed} when the socket belongs to another user. */
async function connect(path: string): Promise<Socket> {
  const socket = createConnection(path);
  await new Promise<void>((resolve, reject) => {
    socket.once('connect', resolve);
    socket.once('error', (cause: NodeJS.ErrnoException) => {
      const nobody = cause.code === 'ENOENT' || cause.code === 'ECONNREFUSED' || cause.code === 'ENOTSOCK';
      if (nobody) return reject(new NotRunning('no Starling runs on this data directory', { cause }));
      const forbidden = `${path} is not for this user: run the command as the user that runs Starling there`;
      reject(cause.code === 'EACCES' || cause.code === 'EPERM' ? new JobFailed('FORBIDDEN', forbidden, { cause }) : cause);
    });
  });
  return socket;
}

/** The lines that come until the connection ends. */
async function* linesOf(socket: Socket): AsyncGenerator<string> {
  let rest = '';
  try {
    for await (const chunk of socket.setEncoding('utf8')) {
      const lines = (rest + (chunk as string)).split('\n');
      rest = lines.pop()!;
      yield* lines;
    }
  } catch {
    // Reset by the node, or destroyed by us: for the reader both are the end.
  }
}
