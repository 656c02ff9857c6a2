import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';
import { findChain } from '../format/chains.ts';
import { hasAllParts, isDamagedBackup, readFullBackup } from '../format/full-backups.ts';
import { readLines } from '../format/gzip.ts';
import type { Snapshot } from '../format/names.ts';
import { listSegments, readAhead, segmentName } from '../format/segments.ts';
import { UnreadableFile, type BackupStore } from '../store/backup-store.ts';

/** Checks that a restore would work. It reads each file back once, and afterwards only lists it. */
export interface Inspector {
  /**
   * Describes why a restore from `full` would not reach commit number `end`. With `isThorough`, everything is read again.
   * @throws {UnreadableFile} unless that has lasted for an hour, after which the file counts as damaged.
   */
  findProblem(full: Snapshot, end: number, isThorough: boolean): Promise<string | undefined>;
}

/** Adds to `damaged` the names of the damaged segments that it finds, and passes over those that are in it. */
export function createInspector(store: BackupStore, damaged: Set<string>, clock: Clock): Inspector {
  let read = { fullId: '', commit: 0 };
  let unreadable: { readonly fullId: string; readonly since: number } | undefined;

  async function inspectCommits({ mark: { commit } }: Snapshot, end: number): Promise<string | undefined> {
    const segments = await listSegments(store, commit);
    for (;;) {
      const known = damaged.size;
      const chain = findChain(
        segments.filter((segment) => !damaged.has(segmentName(segment))),
        commit,
      );
      const reached = chain.at(-1)?.last.commit ?? commit;
      if (reached < end) return `the file after commit ${reached} is missing or damaged`;
      const unread = chain.filter(({ last }) => last.commit > read.commit);
      for await (const [segment, lines] of readAhead(unread, (each) => readLines(store, segmentName(each))))
        if (lines === undefined) damaged.add(segmentName(segment));
      if (damaged.size > known) continue;
      read = { ...read, commit: reached };
      return undefined;
    }
  }

  async function inspect(full: Snapshot, end: number): Promise<string | undefined> {
    if (!(await hasAllParts(store, full))) return 'a part of the full backup is missing or truncated';
    if (read.fullId !== full.id) await readFullBackup(store, full, () => undefined);
    read = { ...read, fullId: full.id };
    return inspectCommits(full, end);
  }

  return {
    async findProblem(full, end, isThorough) {
      const since = unreadable?.fullId === full.id ? unreadable.since : clock.now();
      unreadable = undefined;
      if (isThorough) read = { fullId: '', commit: 0 };
      try {
        return await inspect(full, end);
      } catch (error) {
        if (isDamagedBackup(error)) return error.message;
        if (!(error instanceof UnreadableFile)) throw error;
        unreadable = { fullId: full.id, since };
        if (clock.now() - since >= limits.backupUpkeepIntervalMs) return error.message;
        throw error;
      }
    },
  };
}
