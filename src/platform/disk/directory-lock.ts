import { link, readFile, readdir, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseRecord } from '../json.ts';
import { systemRandom } from '../random.ts';
import { isListening, openLivenessSocket } from './liveness-socket.ts';
import { readProcessIdentity, parseIdentity, isStillRunning } from './process-identity.ts';
import { controlSocketName } from './socket-path.ts';

// A directory lock that the kernel releases when its holder dies, even by kill -9. To acquire it, a process opens a liveness socket in the
// directory, and writes the socket's name to `lock.N`, where N is one more than the highest existing number. The highest-numbered file is
// the lock, and it is held for as long as its socket is open. The file also has the holder's pid.
//
// Two processes that find the same stale lock race for the same N, and the atomic `link` lets only one win. A slow process can still create
// its file after the holder of a higher number has cleaned up the lower files. It then sees the higher file, which was created before that
// cleanup, and removes its own. This works only if the highest file is never removed, so releasing the lock empties the file instead.

export interface DirectoryLock {
  release(): Promise<void>;
  /** Releases the lock, and removes the lock file if the directory had never been locked before. */
  withdraw(): Promise<void>;
}

/** Another process has locked the directory. */
export class DirectoryInUse extends Error {
  readonly code = 'DATA_DIRECTORY_IN_USE';
  override readonly name = 'DirectoryInUse';
  /** Undefined if the holder is in another pid namespace. */
  readonly pid: number | undefined;
  constructor(directory: string, { pid, isVisible }: Holder) {
    const holder = isVisible ? `pid ${pid}` : 'in another container';
    super(`${directory} is in use by another process (${holder}): stop that process first, or choose another directory with --data`);
    this.pid = isVisible ? pid : undefined;
  }
}

interface Holder {
  /** The pid in the holder's own namespace, or 0 if it is unknown. */
  readonly pid: number;
  /** Whether the pid means the same process here. */
  readonly isVisible: boolean;
}

const lockFile = /^lock\.(\d{1,15})$/;
const socketFile = /^lock\.[\da-f]{12}\.sock$/;

/** @throws {DirectoryInUse} */
export async function lockDirectory(directory: string): Promise<DirectoryLock> {
  // Processes in different containers can have the same pid.
  const name = `lock.${Buffer.from(systemRandom.bytes(6)).toString('hex')}`;
  const [draft, socketPath] = [join(directory, `${name}.draft`), join(directory, `${name}.sock`)];
  const socket = await openLivenessSocket(socketPath);
  const closeSocket = (): Promise<void> => {
    socket.close();
    return rm(socketPath, { force: true });
  };
  try {
    // The file must be readable, or a process of another user would take the lock as stale.
    await writeFile(draft, JSON.stringify({ ...(await readProcessIdentity(process.pid)), socket: `${name}.sock` }), { mode: 0o644 });
    const own = await takeNextNumber(directory, draft);
    await removeStaleSockets(directory);
    const path = join(directory, `lock.${own}`);
    const release = () => emptyFile(path, draft).finally(closeSocket);
    return { release, withdraw: () => (own === 1 ? rm(path).finally(closeSocket) : release()) };
  } catch (error) {
    await closeSocket();
    throw error;
  } finally {
    await rm(draft, { force: true });
  }
}

async function takeNextNumber(directory: string, draft: string): Promise<number> {
  for (;;) {
    const highest = (await lockNumbers(directory)).at(-1) ?? 0;
    const holder = await readHolder(directory, highest);
    if (holder !== undefined) throw new DirectoryInUse(directory, holder);
    const own = highest + 1;
    if (!(await tryLink(draft, join(directory, `lock.${own}`)))) continue;
    const numbers = await lockNumbers(directory);
    const isHighest = numbers.at(-1) === own;
    for (const number of isHighest ? numbers.filter((each) => each < own) : [own]) {
      await rm(join(directory, `lock.${number}`), { force: true });
    }
    if (isHighest) return own;
  }
}

/** Returns false if another process created the file first. */
async function tryLink(tempFile: string, path: string): Promise<boolean> {
  try {
    await link(tempFile, path);
    return true;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw cause;
  }
}

/** Returns the pid of the process that holds the lock, if any. It may belong to another container, so use it only in messages. */
export async function findLockHolder(directory: string): Promise<number | undefined> {
  return (await readHolder(directory, (await lockNumbers(directory)).at(-1) ?? 0))?.pid;
}

async function readHolder(directory: string, number: number): Promise<Holder | undefined> {
  const text = await readFile(join(directory, `lock.${number}`), 'utf8').catch(() => '');
  const [identity, socket] = [parseIdentity(text), parseRecord(text)?.['socket']];
  const isVisible = identity !== undefined && (await isStillRunning(identity));
  const hasSocket = typeof socket === 'string' && socketFile.test(socket);
  const isHeld = hasSocket
    ? // On macOS, the socket of a frozen process refuses connections once its queue is full.
      (await isListening(join(directory, socket))) || (isVisible && process.platform !== 'linux')
    : // A node of 0.3.0 or earlier has no liveness socket. If one still runs during an upgrade, a second writer would damage its log.
      isVisible || (await isListening(join(directory, controlSocketName)).catch(() => false));
  return isHeld ? { pid: identity?.pid ?? 0, isVisible } : undefined;
}

async function removeStaleSockets(directory: string): Promise<void> {
  for (const name of await readdir(directory))
    if (socketFile.test(name) && !(await isListening(join(directory, name)))) await rm(join(directory, name), { force: true });
}

async function emptyFile(path: string, draft: string): Promise<void> {
  await writeFile(draft, '');
  await rename(draft, path);
}

async function lockNumbers(directory: string): Promise<number[]> {
  const names = await readdir(directory);
  return names
    .flatMap((name) => lockFile.exec(name)?.[1] ?? [])
    .map(Number)
    .sort((a, b) => a - b);
}
