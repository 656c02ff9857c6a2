import { Readable } from 'node:stream';
import { hasAllParts, isDamagedBackup, readFullBackup } from '../format/full-backups.ts';
import { readLines } from '../format/gzip.ts';
import type { Snapshot } from '../format/names.ts';
import { findChain, listSegments, segmentName, type Segment } from '../format/segments.ts';
import type { BackupStore } from '../store/backup-store.ts';

/** Checks that a restore would work. It reads each file back once, and afterwards only lists it. */
export interface Inspector {
  /** Describes why a restore from `full` would not reach commit number `end`. With `isThorough`, the full backup is read again. */
  findProblem(full: Snapshot, end: number, isThorough: boolean): Promise<string | undefined>;
}

const concurrency = 4;

export function createInspector(store: BackupStore): Inspector {
  let read = { fullId: '', commit: 0 };
  return {
    async findProblem(full, end, isThorough) {
      if (!(await hasAllParts(store, full))) return 'a part of the full backup is missing or truncated';
      const { commit } = full.mark;
      const chain = findChain(await listSegments(store, commit), commit);
      const reached = chain.at(-1)?.last.commit ?? commit;
      if (reached < end) return `the file after commit ${reached} is missing`;
      try {
        if (isThorough || read.fullId !== full.id) await readFullBackup(store, full, () => undefined);
      } catch (error) {
        if (!isDamagedBackup(error)) throw error;
        return error.message;
      }
      const isDamaged = async (segment: Segment) => (await readLines(store, segmentName(segment))) === undefined;
      const unread = chain.filter(({ last }) => last.commit > read.commit);
      const damaged = (await Readable.from(unread).find(isDamaged, { concurrency })) as Segment | undefined;
      if (damaged) return `${segmentName(damaged)} is damaged`;
      read = { fullId: full.id, commit: reached };
      return undefined;
    },
  };
}
