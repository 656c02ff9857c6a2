import { mkdir, readdir, rm } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { identityOf } from '../../platform/disk/process-identity.ts';
import { JobFailed } from '../jobs/job-failed.ts';

// A backup collects its files in `FILE.partial-PID`, packs them into `FILE.partial-PID.tar.gz`, and renames that to FILE.
// A backup that is killed leaves them. The next backup to the same file removes those whose process has ended.

/** Folders that this process uses now. The pid does not tell: in a container each start has the same one. */
const gathering = new Set<string>();

/** Gives `gather` a private folder beside FILE, and removes it afterwards. @throws {JobFailed} when FILE cannot be written, or is being written. */
export async function gatherBeside<T>(file: string, gather: (folder: string) => Promise<T>): Promise<T> {
  const folder = `${file}.partial-${process.pid}`;
  if (gathering.has(folder)) throw cannotBeWritten(file, 'another backup is writing it');
  gathering.add(folder);
  try {
    // Where the folder cannot be listed, the next step fails too and says why.
    await removeLeftovers(file).catch(() => undefined);
    await mkdir(folder, { mode: 0o700 }).catch((cause: unknown) => refuse(file, cause));
    try {
      return await gather(folder);
    } catch (cause) {
      if (isDiskFull(cause)) throw cannotBeWritten(file, 'its disk is full: make room there, or choose another place', cause);
      throw cause;
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  } finally {
    gathering.delete(folder);
  }
}

async function removeLeftovers(file: string): Promise<void> {
  const partial = `${basename(file)}.partial-`;
  for (const name of await readdir(dirname(file))) {
    const pid = name.startsWith(partial) ? /^(\d{1,10})(\.tar\.gz)?$/.exec(name.slice(partial.length))?.[1] : undefined;
    if (pid === undefined || (Number(pid) !== process.pid && (await identityOf(Number(pid))) !== undefined)) continue;
    await rm(join(dirname(file), name), { recursive: true, force: true });
  }
}

function refuse(file: string, cause: unknown): never {
  const reason = {
    ENOENT: 'its folder does not exist',
    ENOTDIR: 'its folder does not exist',
    EACCES: 'the user that Starling runs as may not write there',
    EROFS: 'Starling can only read there, as a service does outside its own folders',
    EEXIST: `remove ${file}.partial-${process.pid} first, which an earlier backup has left`,
  }[(cause as NodeJS.ErrnoException).code ?? ''];
  throw reason === undefined ? cause : cannotBeWritten(file, reason, cause);
}

/** By its message: LMDB gives no code when it cannot write a copy. */
function isDiskFull(cause: unknown): boolean {
  return cause instanceof Error && /^(ENOSPC: )?no space left on device/i.test(cause.message);
}

function cannotBeWritten(file: string, reason: string, cause?: unknown): JobFailed {
  return new JobFailed('BACKUP_FILE', `${file} cannot be written: ${reason}`, { cause });
}
