import { closeSync, fdatasyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { constants, open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import type { Clock } from '../../platform/clock.ts';
import { AppendOutcomeUnknown } from '../event-log.ts';
import type { LogId } from '../ids.ts';

// A file of two areas that take turns: while the commits of one move to the table, the other takes new ones. Opening it writes the whole file once. After that
// a write needs no more room on disk, and is safe after one sync. A transaction of LMDB takes two, and on most file systems its file grows as well.

/** Bytes of each of the two areas of the journal. Part of the format of the data directory. */
export const journalAreaBytes = 1024 * 1024;

export interface Journal {
  /** Does an empty area hold so many bytes of frames? */
  holds(bytes: number): boolean;
  /** Is there room for them in the area whose turn it is? */
  hasRoom(bytes: number): boolean;
  /** On disk when it resolves. @throws {AppendOutcomeUnknown} */
  append(commits: StoredCommits): Promise<void>;
  /** Goes on with the other area. All commits in it must be in the table by now, synced. */
  turn(): void;
  close(): Promise<void>;
}

const areas = [0, 1];

/** What each area holds; nothing where there is no journal. Synced when it returns, also while another process writes it. */
export function readJournal(path: string, logId: LogId): readonly StoredCommits[] {
  let fd: number;
  try {
    fd = openSync(path, 'r');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
  let bytes: Buffer;
  try {
    bytes = readFileSync(fd);
    // The writing process may not have synced it yet, and a power cut must not take back what we have read.
    fdatasyncSync(fd);
  } finally {
    closeSync(fd);
  }
  return areas.map((area) => decodeFrames(logId, bytes.subarray(area * journalAreaBytes, (area + 1) * journalAreaBytes)));
}

/** Opens an empty journal: everything in it must be in the table. Makes the file if it is missing; then the caller syncs the directory. */
export async function openJournal(path: string, options: { readonly logId: LogId; readonly clock: Clock }): Promise<Journal> {
  const { logId, clock } = options;
  const file = await openWhole(path);
  const thread = createWriteThread(clock);
  let area = 0;
  let used = 0;

  function writeOnMainThread(frame: Buffer, at: number): void {
    const begunAt = clock.monotonicMs();
    try {
      for (let done = 0; done < frame.length;) done += writeSync(file.fd, frame, done, frame.length - done, at + done);
      fdatasyncSync(file.fd);
    } finally {
      // Also when it failed: a disk that dies slowly is a slow one.
      thread.took(clock.monotonicMs() - begunAt);
    }
  }

  async function writeOnOtherThread(frame: Buffer, at: number): Promise<void> {
    await writeAll(file, frame, at);
    await file.datasync();
  }

  return {
    holds: (bytes) => bytes <= journalAreaBytes,
    hasRoom: (bytes) => used + bytes <= journalAreaBytes,
    async append(commits) {
      const frame = encodeFrame(logId, commits);
      const at = area * journalAreaBytes + used;
      used += frame.length;
      try {
        if (thread.isMain(commits.stored.length)) writeOnMainThread(frame, at);
        else await writeOnOtherThread(frame, at);
      } catch (cause) {
        throw new AppendOutcomeUnknown(`the journal ${path} failed while writing: ${(cause as Error).message}`, { cause });
      }
    },
    turn() {
      area = 1 - area;
      used = 0;
    },
    close: () => file.close(),
  };
}

/** A file system that runs out of space first writes a part, without an error. */
async function writeAll(file: FileHandle, bytes: Buffer, at: number): Promise<void> {
  for (let done = 0; done < bytes.length;) done += (await file.write(bytes, done, bytes.length - done, at + done)).bytesWritten;
}

/** Writes every byte once, also of a file that is there: a copy may have holes, or share its blocks with another file until they are written. */
async function openWhole(path: string): Promise<FileHandle> {
  const file = await open(path, constants.O_RDWR | constants.O_CREAT, 0o600);
  try {
    await writeAll(file, Buffer.alloc(areas.length * journalAreaBytes), 0);
    await file.sync();
    return file;
  } catch (error) {
    await file.close();
    throw error;
  }
}

// How groups of commits stand in the journal: one frame for each. A frame begins at a multiple of a page, so that no write touches what an earlier one has
// synced. Numbers are big-endian.
//   CRC-32 of the log's id and all that follows (4); length of the frame in bytes (4); number of the first commit (6); how many there are (4);
//   then for each commit: its length in bytes (4), and the same bytes that the table gets
// A frame is written only when the previous one is on disk, and only for numbers that were never acknowledged before. So a whole frame that goes on where the
// previous one ends belongs to the log. Older frames may stand behind it.

export const frameAlignment = 4096;
const headerBytes = 18;
const lengthBytes = 4;

/** Commits in the order of their numbers, as they are stored. */
export interface StoredCommits {
  /** Number of the first one. */
  readonly first: number;
  readonly stored: readonly Uint8Array[];
}

/** The room that a frame takes up. */
export function frameBytes(stored: readonly Uint8Array[]): number {
  const bytes = stored.reduce((sum, { length }) => sum + lengthBytes + length, headerBytes);
  return Math.ceil(bytes / frameAlignment) * frameAlignment;
}

export function encodeFrame(logId: LogId, { first, stored }: StoredCommits): Buffer {
  const frame = Buffer.alloc(frameBytes(stored));
  let at = headerBytes;
  for (const commit of stored) {
    at = frame.writeUInt32BE(commit.length, at);
    frame.set(commit, at);
    at += commit.length;
  }
  frame.writeUInt32BE(at, 4);
  frame.writeUIntBE(first, 8, 6);
  frame.writeUInt32BE(stored.length, 14);
  frame.writeUInt32BE(checksumOf(logId, frame.subarray(4, at)), 0);
  return frame;
}

/** The commits of an area: its whole frames from the beginning on, as long as each goes on where the previous one ends. */
export function decodeFrames(logId: LogId, area: Buffer): StoredCommits {
  let first = 0;
  const stored: Uint8Array[] = [];
  for (let at = 0; at + headerBytes <= area.length;) {
    const bytes = area.readUInt32BE(at + 4);
    if (bytes < headerBytes || at + bytes > area.length) break;
    const frame = area.subarray(at, at + bytes);
    if (frame.readUInt32BE(0) !== checksumOf(logId, frame.subarray(4))) break;
    const number = frame.readUIntBE(8, 6);
    if (stored.length > 0 && number !== first + stored.length) break;
    if (stored.length === 0) first = number;
    let from = headerBytes;
    for (let left = frame.readUInt32BE(14); left > 0; left -= 1) {
      const to = from + lengthBytes + frame.readUInt32BE(from);
      stored.push(frame.subarray(from + lengthBytes, to));
      from = to;
    }
    at += Math.ceil(bytes / frameAlignment) * frameAlignment;
  }
  return { first, stored };
}

function checksumOf(logId: LogId, bytes: Uint8Array): number {
  return crc32(bytes, crc32(logId));
}

// Which thread writes a group of commits to the journal? Another thread works beside everything else, but to hand a group over costs two wake-ups. Where
// other threads compute, each of them may also wait for a core. That is more than a fast disk takes. So the main thread writes large groups itself, as long
// as the disk is fast. Everything else waits then.

/** Commits of a group from which on the main thread writes it. For a smaller one it would not be worth the wait. */
export const mainThreadCommitsMin = 32;

/** Longest mean time of such a write. On a slower disk another thread writes, until the main thread tries again after a rest. */
export const mainThreadWriteMsMax = 4;
export const mainThreadWriteRestMs = 5_000;

/** Of one write in the mean: a slow disk is noticed after some ten, and a single long wait for a core changes nothing. */
const weight = 1 / 32;

export interface WriteThread {
  /** Does the main thread write a group of so many commits? */
  isMain(commits: number): boolean;
  /** How long the main thread took for one. */
  took(ms: number): void;
}

export function createWriteThread(clock: Clock): WriteThread {
  let meanMs = 0;
  let restUntil = -Infinity;
  return {
    isMain: (commits) => commits >= mainThreadCommitsMin && clock.monotonicMs() >= restUntil,
    took(ms) {
      meanMs += (ms - meanMs) * weight;
      if (meanMs <= mainThreadWriteMsMax) return;
      meanMs = 0;
      restUntil = clock.monotonicMs() + mainThreadWriteRestMs;
    },
  };
}
