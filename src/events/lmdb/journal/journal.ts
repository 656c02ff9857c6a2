import { closeSync, fdatasyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { constants, open } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import type { Clock } from '../../../platform/clock.ts';
import { AppendOutcomeUnknown } from '../../event-log.ts';
import type { LogId } from '../../ids.ts';
import { encodeFrame, decodeFrames } from './frames.ts';
import type { StoredCommits } from './frames.ts';
import { createWriteThread } from './write-thread.ts';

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
