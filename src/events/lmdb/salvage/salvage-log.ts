import { open } from 'node:fs/promises';
import { join } from 'node:path';
import type { LogCorrupt } from '../../event-log.ts';
import type { LogId, StreamName } from '../../ids.ts';
import type { LogDescriptor } from '../../log-descriptor.ts';
import { damaged, unlessDamaged } from '../damage.ts';
import { commitKey, decodeHead, headBytes, isSound, journalFileName, logFileName } from '../format.ts';
import { lastCommitOf } from '../pages/log-file.ts';
import type { Snapshot } from '../pages/snapshot.ts';
import { walk } from '../pages/walk.ts';
import { salvageFile, type SalvagedFile } from './file.ts';
import { salvageJournal } from './journal.ts';

/** What is left of an embedded log. Commits are in their stored form: see `decodeStored`. */
export interface SalvagedLog {
  /** Undefined if no intact copy is left. A descriptor that 0.5.0 or an earlier version wrote has no checksum, so it may be wrong. */
  readonly descriptor: LogDescriptor | undefined;
  /** The highest commit number that is known to have existed. */
  readonly last: number;
  /** False if later commits may have been lost without a trace. */
  readonly isEndCertain: boolean;
  /** Returns a commit whose checksum matches, or undefined if it is damaged or missing. */
  commit(number: number): Uint8Array | undefined;
  /** Returns the bytes that are stored under the number of a damaged commit. Any of them may be wrong. */
  remains(number: number): Uint8Array | undefined;
  /** Yields the readable entries of the index. They have no checksums, and may lag behind the commits. */
  heads(onDamage?: (error: LogCorrupt) => void): Iterable<SalvagedHead>;
  close(): Promise<void>;
}

export interface SalvagedHead {
  readonly stream: StreamName;
  readonly commit: number;
  /** The version of the commit's last event, and that event's index in the commit. */
  readonly version: number;
  readonly index: number;
}

/**
 * Reads a log however damaged it is, without LMDB and without changing anything. A missing file counts as an empty one.
 * @throws {LogUnavailable} if the log has a newer format.
 */
export async function salvageLog(directory: string, { signal }: { readonly signal?: AbortSignal | undefined } = {}): Promise<SalvagedLog> {
  const path = join(directory, logFileName);
  const handle = await open(path, 'r').catch((error: NodeJS.ErrnoException) =>
    error.code === 'ENOENT' ? undefined : Promise.reject(error),
  );
  try {
    const file = handle && (await salvageFile(handle.fd, signal));
    const journal = await salvageJournal(join(directory, journalFileName), file?.descriptor?.id);
    const end = file ? findEnd(file) : { last: 0, isCertain: false };
    const last = Math.max(end.last, journal.last);
    const sources = [
      ...(file?.snapshots ?? []).map(
        (snapshot) => (number: number) => unlessDamaged(() => snapshot.get(snapshot.tables.commits, commitKey(number))),
      ),
      (number: number) => journal.commits.get(number),
      (number: number) => file?.scanned.get(number),
    ];
    const find = (number: number, accept: (bytes: Uint8Array) => boolean) => {
      for (const source of number >= 1 && number <= last ? sources : []) {
        const bytes = source(number);
        if (bytes && accept(bytes)) return bytes;
      }
      return undefined;
    };
    return {
      descriptor: file?.descriptor,
      last,
      isEndCertain: end.isCertain,
      commit: (number) => find(number, (bytes) => isSound(number, bytes)),
      remains: (number) => find(number, (bytes) => bytes.length > 0),
      heads: (onDamage) =>
        readHeads(file?.snapshots[0], ({ message }) => onDamage?.(damaged(path, `the index of streams: ${message}`, { kind: 'index' }))),
      close: async () => handle?.close(),
    };
  } catch (error) {
    await handle?.close();
    throw error;
  }
}

function findEnd({ snapshots: [newest], isCurrent, scanned }: SalvagedFile): { last: number; isCertain: boolean } {
  const stored = newest && unlessDamaged(() => lastCommitOf(newest));
  if (stored !== undefined && isCurrent) return { last: stored, isCertain: true };
  let last = Math.max(stored ?? 0, scanned.last);
  while (scanned.get(last + 1)) last += 1;
  if (newest === undefined) return { last, isCertain: false };
  const { commits } = newest.tables;
  // If the tree ends with the last commit that the scan found, it is the count that is damaged.
  const place = unlessDamaged(() => newest.seek(commits, 'last'));
  if (place?.page.compare(place.index, commitKey(last)) === 0) return { last, isCertain: isCurrent };
  return { last: Math.max(last, commits.entries), isCertain: isCurrent && commits.entries >= last };
}

function* readHeads(snapshot: Snapshot | undefined, onDamage: (error: LogCorrupt) => void): Generator<SalvagedHead> {
  if (snapshot === undefined) return;
  for (const page of walk(snapshot, snapshot.tables.heads, { onDamage })) {
    for (let index = 0; page.isLeaf && index < page.count; index += 1) {
      const value = unlessDamaged(() => snapshot.value({ page, index }));
      if (value?.length !== headBytes) continue;
      const { version, position } = decodeHead('' as LogId, value);
      yield { stream: page.key(index).toString() as StreamName, commit: position.commit, version, index: position.index };
    }
  }
}
