import { mkdir, readdir, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { systemClock } from '../../platform/clock.ts';
import { exists } from '../../platform/disk/exists.ts';
import { isListening, openLivenessSocket } from '../../platform/disk/liveness-socket.ts';
import { detectNetworkFileSystem } from '../../platform/disk/network-file-system.ts';
import { readProcessIdentity } from '../../platform/disk/process-identity.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { tempArchivePath } from './archive.ts';
import { savedSessionsName } from './saved-sessions.ts';

// A backup collects its files in `FILE.partial-PID`, packs them into `FILE.partial-PID.tar.gz`, and renames that to FILE. A killed backup
// leaves both behind. The next backup to the same folder removes them.

/** Shows that the backup is running. A pid cannot do that after a restart of the machine, or in another container. */
const socketName = 'running.sock';

/** No backup runs this long without adding a file to its folder. */
const abandonedAfterMs = 20 * 3_600_000;

/** Folders in use by this process. The pid is not enough to identify them, because a container gets the same pid at every start. */
const activeFolders = new Set<string>();

/**
 * Runs `work` with a private temporary folder next to FILE.
 * @throws {OperationFailed} if FILE is not writable or is already being written.
 */
export async function withStagingFolder<T>(file: string, work: (folder: string) => Promise<T>): Promise<T> {
  const folder = `${file}.partial-${process.pid}`;
  if (activeFolders.has(folder)) throw cannotBeWritten(file, 'another backup is writing it');
  activeFolders.add(folder);
  try {
    // If the folder cannot be listed, the next step also fails and reports the cause.
    await removeLeftovers(file, folder).catch(() => undefined);
    await mkdir(folder, { mode: 0o700 }).catch((cause: unknown) => throwWriteError(file, cause));
    // Some file systems have no sockets.
    const socket = await openLivenessSocket(join(folder, socketName)).catch(() => undefined);
    try {
      return await work(folder);
    } catch (cause) {
      if (isDiskFull(cause)) throw cannotBeWritten(file, 'its disk is full: free some space or choose another disk', cause);
      throw cause;
    } finally {
      await rm(folder, { recursive: true, force: true }).finally(() => socket?.close());
    }
  } finally {
    activeFolders.delete(folder);
  }
}

async function removeLeftovers(file: string, own: string): Promise<void> {
  const parent = dirname(file);
  for (const name of await readdir(parent)) {
    const [, target, pid] = /^(.+)\.partial-(\d{1,10})$/.exec(name) ?? [];
    if (target === undefined) continue;
    const folder = join(parent, name);
    if (folder !== own && activeFolders.has(folder)) continue;
    // The leftovers of another user are not ours to read or remove.
    await removeIfDead(folder, Number(pid), target === basename(file)).catch(() => undefined);
  }
}

async function removeIfDead(folder: string, pid: number, isSameFile: boolean): Promise<void> {
  const hasSocket = await exists(join(folder, socketName));
  if (!isSameFile) {
    // Other programs may use such names too.
    if (!hasSocket && !(await exists(join(folder, savedSessionsName)))) return;
    // A backup on another machine looks dead from here.
    if ((await detectNetworkFileSystem(folder)) && systemClock.now() - (await stat(folder)).mtimeMs < abandonedAfterMs) return;
  }
  const isRunning = hasSocket
    ? await isListening(join(folder, socketName))
    : pid !== process.pid && (await readProcessIdentity(pid)) !== undefined;
  if (isRunning) return;
  // The archive goes first, because only the folder identifies it.
  for (const path of [tempArchivePath(folder), folder]) await rm(path, { recursive: true, force: true });
}

function throwWriteError(file: string, cause: unknown): never {
  const reason = {
    ENOENT: 'its folder does not exist',
    ENOTDIR: 'its folder does not exist',
    EACCES: 'the user that Starling runs as has no write permission there',
    EROFS: 'the location is read-only for Starling (a service can only write to its own folders)',
    EEXIST: `an earlier backup left ${file}.partial-${process.pid} behind: remove it first`,
  }[(cause as NodeJS.ErrnoException).code ?? ''];
  throw reason === undefined ? cause : cannotBeWritten(file, reason, cause);
}

/** Matches the message, because LMDB sets no error code when a copy fails. */
function isDiskFull(cause: unknown): boolean {
  return cause instanceof Error && /^(ENOSPC: )?no space left on device/i.test(cause.message);
}

function cannotBeWritten(file: string, reason: string, cause?: unknown): OperationFailed {
  return new OperationFailed('BACKUP_FILE', `${file} cannot be written: ${reason}`, { cause });
}
