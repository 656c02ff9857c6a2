import { closeSync, fdatasyncSync, openSync, readFileSync, writeSync } from 'node:fs';
import { open, type FileHandle } from 'node:fs/promises';
import type { Clock } from '../../../platform/clock.ts';
import { createPrivateFile } from '../../../platform/disk/private-file.ts';
import { AppendOutcomeUnknown } from '../../event-log.ts';
import type { LogId } from '../../ids.ts';
import { encodeFrame, decodeArea, type StoredCommits } from './frames.ts';
import { createWriteThread } from './write-thread.ts';

// The write-ahead journal is a file with two alternating areas: one receives new commits while the other is flushed to the LMDB table.
// The whole file is preallocated when it is opened, so a write needs no additional disk space and is durable after one sync. An LMDB
// transaction needs two syncs, and on most file systems has to grow its file as well.

/** Bytes of each of the two areas of the journal. Part of the format of the data directory. */
export const journalAreaBytes = 1024 * 1024;

export interface Journal {
  /** Returns whether a frame of this size fits into an empty area. */
  fitsInArea(bytes: number): boolean;
  /** Returns whether a frame of this size fits into the rest of the active area. */
  hasSpace(bytes: number): boolean;
  /**
   * Resolves once the commits are on disk.
   * @throws {AppendOutcomeUnknown}
   */
  append(commits: StoredCommits): Promise<void>;
  /** Switches to the other area. All its commits must already be synced to the table. */
  switchArea(): void;
  /** Overwrites both areas with zeros. All their commits must already be synced to the table. */
  clear(): Promise<void>;
  close(): Promise<void>;
}

const areas = [0, 1];

/** Reads both areas, or returns nothing if there is no journal. The returned commits are durable even if another process is writing. */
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
    // The writer may not have synced yet, and a power failure must not undo commits that have already been read.
    fdatasyncSync(fd);
  } finally {
    closeSync(fd);
  }
  return areas.flatMap((area) => decodeArea(logId, bytes.subarray(area * journalAreaBytes, (area + 1) * journalAreaBytes)));
}

/**
 * Opens and clears the journal, so all its commits must already be in the table. If the file is new, the caller must sync the directory.
 */
export async function openJournal(path: string, options: { readonly logId: LogId; readonly clock: Clock }): Promise<Journal> {
  const { logId, clock } = options;
  const file = await openPreallocated(path);
  const thread = createWriteThread(clock);
  let area = 0;
  let used = 0;

  function writeOnMainThread(frame: Buffer, at: number): void {
    const startedAt = clock.monotonicMs();
    try {
      for (let done = 0; done < frame.length;) done += writeSync(file.fd, frame, done, frame.length - done, at + done);
      fdatasyncSync(file.fd);
    } finally {
      // Failed writes count too, because a failing disk is often slow.
      thread.record(clock.monotonicMs() - startedAt);
    }
  }

  async function writeOnOtherThread(frame: Buffer, at: number): Promise<void> {
    await writeAll(file, frame, at);
    await file.datasync();
  }

  return {
    fitsInArea: (bytes) => bytes <= journalAreaBytes,
    hasSpace: (bytes) => used + bytes <= journalAreaBytes,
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
    switchArea() {
      area = 1 - area;
      used = 0;
    },
    clear() {
      used = 0;
      return fillWithZeros(file);
    },
    close: () => file.close(),
  };
}

/** Loops because a nearly full file system can perform a partial write without reporting an error. */
async function writeAll(file: FileHandle, bytes: Buffer, at: number): Promise<void> {
  for (let done = 0; done < bytes.length;) done += (await file.write(bytes, done, bytes.length - done, at + done)).bytesWritten;
}

async function fillWithZeros(file: FileHandle): Promise<void> {
  await writeAll(file, Buffer.alloc(areas.length * journalAreaBytes), 0);
  await file.sync();
}

/** Writes every byte, even of an existing file: a copied file may be sparse, or share copy-on-write blocks with another file. */
async function openPreallocated(path: string): Promise<FileHandle> {
  createPrivateFile(path);
  const file = await open(path, 'r+');
  try {
    await fillWithZeros(file);
    return file;
  } catch (error) {
    await file.close();
    throw error;
  }
}
