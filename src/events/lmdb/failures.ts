import { statfs } from 'node:fs/promises';
import { constants } from 'node:os';
import { join } from 'node:path';
import { AppendOutcomeUnknown, LogCorrupt, LogUnavailable } from '../event-log.ts';
import { damaged } from './damage.ts';
import { logFileName } from './format.ts';

// Translates LMDB and file system errors into `EventLog` errors, with a suggested fix where possible.

const { EACCES, EDQUOT, EFBIG, EIO, ENOENT, ENOSPC, EPERM, EROFS } = constants.errno;
/** From lmdb.h: the map cannot grow. */
const mapFull = -30792;
/** From lmdb.h: the file is damaged, is not an LMDB file, or has an incompatible version. */
const corruptionCodes = new Set([-30779, -30784, -30786, -30787, -30793, -30794, -30796, -30797]);
/** Below this much free space a write can fail, because LMDB writes several pages at once. */
const fullBelowBytes = 1024 * 1024;

/**
 * Throws ENOSPC if the disk does not have enough space for a write. This must be checked in advance: on a full disk, lmdb 3.5.6 overflows
 * the buffer of its error message, which can crash the process.
 */
export async function assertFreeSpace(directory: string, bytes: number): Promise<void> {
  // Double the size, because pages are not full and LMDB also copies their parent pages.
  if (await isFull(directory, 2 * bytes)) throw Object.assign(new Error('no space left on device'), { code: ENOSPC });
}

/** Classifies a failed write: either nothing was written, or the outcome is unknown. */
export async function toWriteError(
  error: unknown,
  options: { directory: string; nothingWritten: () => boolean },
): Promise<LogUnavailable | LogCorrupt | AppendOutcomeUnknown> {
  if (error instanceof LogCorrupt) return error;
  const { directory } = options;
  const cause = await causeOf(error);
  const code = codeOf(cause);
  if (code !== undefined && corruptionCodes.has(code)) return toDamage(cause, directory);
  // LMDB reports a partial write as an I/O error.
  const full = code === ENOSPC || code === EDQUOT || code === mapFull || (code === EIO && (await isFull(directory)));
  const certain = (full || code === EFBIG) && isCertainlyTrue(options.nothingWritten);
  if (!certain) return new AppendOutcomeUnknown(`the log in ${directory} failed while writing: ${messageOf(cause)}`, { cause });
  if (full)
    return new LogUnavailable(`no space left for the log in ${directory}: free some disk space, and appends will resume`, { cause });
  return new LogUnavailable(`the log in ${directory} has reached the file size limit (ulimit -f)`, { cause });
}

export async function toOpenError(thrown: unknown, directory: string): Promise<Error> {
  if (thrown instanceof LogUnavailable || thrown instanceof LogCorrupt) return thrown;
  const error = await causeOf(thrown);
  const code = codeOf(error);
  const unavailable = (message: string) => new LogUnavailable(`${message} (${directory})`, { cause: error });
  if (code === EACCES || code === EPERM)
    return unavailable(
      'permission denied for the event log directory: make the user that runs Starling its owner, and the owner of its files',
    );
  if (code === EROFS) return unavailable('the event log directory is on a read-only file system');
  if (code === ENOSPC || code === EDQUOT) return unavailable('no space left for the event log: free some disk space');
  if (code === ENOENT) return unavailable('there is no event log here');
  if (code !== undefined && corruptionCodes.has(code)) return toDamage(error, directory);
  return unavailable(`the event log cannot be opened: ${messageOf(error)}`);
}

function toDamage(cause: unknown, directory: string): LogCorrupt {
  return damaged(join(directory, logFileName), `the file is damaged: ${messageOf(cause)}`, { cause });
}

/** lmdb reports the cause of a failed write through a separate promise, `commitError`. */
async function causeOf(error: unknown): Promise<unknown> {
  const reason = (error as { commitError?: Promise<unknown> } | undefined)?.commitError;
  try {
    await reason;
    return error;
  } catch (cause) {
    return cause;
  }
}

function codeOf(error: unknown): number | undefined {
  const { code, errno } = (error ?? {}) as { code?: unknown; errno?: unknown };
  // Node gives errno as a negative number, LMDB as a positive one.
  if (typeof errno === 'number') return Math.abs(errno);
  return typeof code === 'number' ? code : undefined;
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : 'unknown error';
}

/** Returns whether the disk is too full for a write of this size. */
export async function isFull(directory: string, bytes = 0): Promise<boolean> {
  const stats = await statfs(directory).catch(() => undefined);
  return stats !== undefined && stats.bavail * stats.bsize < fullBelowBytes + bytes;
}

function isCertainlyTrue(condition: () => boolean): boolean {
  try {
    return condition();
  } catch {
    return false;
  }
}
