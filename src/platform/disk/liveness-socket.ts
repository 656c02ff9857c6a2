import { mkdtemp, open, rename, rm, symlink } from 'node:fs/promises';
import { createConnection, createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import type { Clock } from '../clock.ts';
import { fitsSocketPath } from './socket-path.ts';

// A Unix socket whose only purpose is to show that a process is alive. The kernel accepts connections for as long as any process has the
// socket open, even a frozen one, and refuses them once the last has died. Unlike a pid, this works between containers that share a volume.

export interface LivenessSocket {
  /** Pass this in `stdio` to a child process, which then keeps the socket open, as do the processes that it forks. */
  readonly descriptor: number;
  /** Closes the socket in this process only. Its file stays. */
  close(): void;
}

const pollMs = 20;

/** Replaces any file at `path`. The socket does not keep this process running. */
export async function openLivenessSocket(path: string): Promise<LivenessSocket> {
  // With a rename, the file never exists without a listener, and Node.js does not remove it on `close`.
  const draft = `${path}.new`;
  await rm(draft, { force: true });
  const server = createServer((connection) => connection.destroy()).unref();
  await withShortPath(draft, (short) => listen(server, short));
  await rename(draft, path).catch((error: unknown) => {
    server.close();
    throw error;
  });
  return { descriptor: (server as unknown as { _handle: { fd: number } })._handle.fd, close: () => void server.close() };
}

/** Returns whether any process has the Unix socket at `path` open. */
export async function isListening(path: string): Promise<boolean> {
  try {
    await withShortPath(path, connect);
    return true;
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    // The queue of connections is full if the process is frozen, or has only inherited the socket.
    if (code === 'EAGAIN') return true;
    // A reset means that the socket was closed with this connection in its queue.
    if (['ENOENT', 'ECONNREFUSED', 'ENOTSOCK', 'ECONNRESET'].includes(code)) return false;
    throw error;
  }
}

/** Returns false if the socket is still open after `timeoutMs`. */
export async function waitUntilClosed(path: string, clock: Clock, timeoutMs: number): Promise<boolean> {
  const deadline = clock.monotonicMs() + timeoutMs;
  while (await isListening(path)) {
    if (clock.monotonicMs() >= deadline) return false;
    await clock.sleep(pollMs);
  }
  return true;
}

function listen(server: Server, path: string): Promise<void> {
  // Every user who can enter the folder must be able to tell that the socket is stale.
  return new Promise((done, fail) => server.on('error', fail).listen({ path, exclusive: true, writableAll: true }, done));
}

function connect(path: string): Promise<void> {
  return new Promise((done, fail) => {
    const connection = createConnection(path).on('error', fail);
    connection.on('connect', () => {
      connection.destroy();
      done();
    });
  });
}

/** The file must be in its own folder for other containers to find it, so a path that is too long for a socket gets an alias. */
async function withShortPath(path: string, use: (path: string) => Promise<void>): Promise<void> {
  if (fitsSocketPath(path)) return use(path);
  if (process.platform === 'linux') {
    const folder = await open(dirname(path));
    return use(`/proc/self/fd/${folder.fd}/${basename(path)}`).finally(() => folder.close());
  }
  const aliases = await mkdtemp(join(tmpdir(), 'starling-'));
  try {
    await symlink(resolve(dirname(path)), join(aliases, 'to'));
    const short = join(aliases, 'to', basename(path));
    if (!fitsSocketPath(short)) throw new Error(`the path ${short} is too long for a socket: set TMPDIR to a shorter path`);
    await use(short);
  } finally {
    await rm(aliases, { recursive: true, force: true });
  }
}
