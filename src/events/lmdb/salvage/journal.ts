import { readFile } from 'node:fs/promises';
import type { LogId } from '../../ids.ts';
import { isSound } from '../format.ts';
import { decodeFrame, frameAlignment, isIntactFrame } from '../journal/frames.ts';

export interface SalvagedJournal {
  /** Includes the commits of damaged frames, which may not be sound. */
  readonly commits: ReadonlyMap<number, Uint8Array>;
  /** The last commit of an intact frame, or 0. */
  readonly last: number;
}

/** Without the log's id, a frame counts as intact if all its commits are. */
export async function salvageJournal(path: string, logId: LogId | undefined): Promise<SalvagedJournal> {
  const bytes = await readFile(path).catch((error: NodeJS.ErrnoException) =>
    error.code === 'ENOENT' || error.code === 'EIO' ? Buffer.alloc(0) : Promise.reject(error),
  );
  const commits = new Map<number, Uint8Array>();
  let last = 0;
  for (let at = 0; at < bytes.length; at += frameAlignment) {
    const { first, stored } = decodeFrame(bytes, at);
    if (stored.length === 0 || first >= 2 ** 32) continue;
    const isIntact = logId ? isIntactFrame(logId, bytes, at) : stored.every((commit, index) => isSound(first + index, commit));
    if (isIntact) last = Math.max(last, first + stored.length - 1);
    for (const [index, commit] of stored.entries())
      if (commit.length > 0 && (isIntact || !commits.has(first + index))) commits.set(first + index, commit);
  }
  // Without one intact frame, the journal may belong to another log.
  return { commits: last === 0 ? new Map() : commits, last };
}
