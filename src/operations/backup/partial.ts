import { mkdir, readdir, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { readProcessIdentity } from '../../platform/disk/process-identity.ts';
import { JobFailed } from '../jobs/job-failed.ts';

// A backup collects its files in `FILE.partial-PID`, packs them into `FILE.partial-PID.tar.gz`, and renames that to FILE. A killed backup
// leaves both behind. The next backup to the same file removes them if their process has exited.

/** Folders in use by this process. The pid is not enough to identify them, because a container gets the same pid at every start. */
const activeFolders = new Set<string>();

/**
 * Runs `work` with a private temporary folder next to FILE.
 * @throws {JobFailed} if FILE is not writable or is already being written.
 */
export async function withStagingFolder<T>(file: string, work: (folder: string) => Promise<T>): Promise<T> {
  const folder = `${file}.partial-${process.pid}`;
  if (activeFolders.has(folder)) throw cannotBeWritten(file, 'another backup is writing it');
  activeFolders.add(folder);
  try {
    // If the folder cannot be listed, the next step also fails and reports the cause.
    await removeLeftovers(file).catch(() => undefined);
    await mkdir(folder, { mode: 0o700 }).catch((cause: unknown) => throwWriteError(file, cause));
    try {
      return await work(folder);
    } catch (cause) {
      if (isDiskFull(cause)) throw cannotBeWritten(file, 'its disk is full: free some space or choose another disk', cause);
      throw cause;
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  } finally {
    activeFolders.delete(folder);
  }
}

async function removeLeftovers(file: string): Promise<void> {
  const partial = `${basename(file)}.partial-`;
  for (const name of await readdir(dirname(file))) {
    const pid = name.startsWith(partial) ? /^(\d{1,10})(\.tar\.gz)?$/.exec(name.slice(partial.length))?.[1] : undefined;
    if (pid === undefined || (Number(pid) !== process.pid && (await readProcessIdentity(Number(pid))) !== undefined)) continue;
    await rm(join(dirname(file), name), { recursive: true, force: true });
  }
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

function cannotBeWritten(file: string, reason: string, cause?: unknown): JobFailed {
  return new JobFailed('BACKUP_FILE', `${file} cannot be written: ${reason}`, { cause });
}
