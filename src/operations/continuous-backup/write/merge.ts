import { limits } from '../../../config/limits.ts';
import { unlessDamaged } from '../../../network/instance/damage/damage.ts';
import { findChains } from '../format/chains.ts';
import { listFullBackups } from '../format/full-backups.ts';
import { putLines } from '../format/gzip.ts';
import { isInLog, markOf } from '../format/names.ts';
import { parseSegmentName, readAhead, readSegment, segmentName, type Segment } from '../format/segments.ts';
import { FileLocked, type BackupStore } from '../store/backup-store.ts';
import type { Claim } from './claim.ts';
import type { CommitCopier } from './commits.ts';
import { findCovered, findRuns } from './merge-plan.ts';
import { startPass, type Pass } from './pass.ts';
import { createSchedule } from './schedule.ts';
import type { ContinuousSource } from './source.ts';

// A merge has two steps, and each starts from a listing alone, so it can be killed at any point. The first writes an ordinary segment that
// overlaps the small ones. The second reads back each segment that covers others, and then deletes those.

/** Merges the small segments every hour. It must not run while a full backup is made, because it has to know where that ends. */
export interface Merger {
  problems(): readonly string[];
  run(signal: AbortSignal): Promise<void>;
}

/** Adds to `damaged` the names of the damaged segments that it finds, and removes those that no longer exist. */
export function createMerger({ log, clock }: ContinuousSource, claim: Claim, commits: CommitCopier, damaged: Set<string>): Merger {
  const { store } = claim;
  const schedule = createSchedule(clock);
  let mergedUpTo: number | undefined;
  let problems: readonly string[] = [];

  /** A copy of the data directory may have written a segment before it noticed this server. */
  const isOurs = (segment: Segment): Promise<boolean> => unlessDamaged(isInLog(log, segment.last), true);

  /** The segment that ends at `copied` stays, so that a concurrent listing always shows where the series ends. */
  async function list(copied: number) {
    const sizes = new Map<Segment, number>();
    for await (const [name, bytes] of store.listSizes('commits/')) {
      const segment = parseSegmentName(name);
      if (segment) sizes.set(segment, bytes);
    }
    const all = [...sizes.keys()];
    const names = new Set(all.map(segmentName));
    for (const name of damaged) if (!names.has(name)) damaged.delete(name);
    const sound = all.filter((segment) => !damaged.has(segmentName(segment)));
    const chains = findChains(sound, 0).map((chain) => chain.filter((segment) => segment.last.commit < copied));
    return { all, chains, bytesOf: (segment: Segment) => sizes.get(segment)! };
  }

  async function read(segment: Segment) {
    const content = await readSegment(store, segment);
    if (content === undefined) damaged.add(segmentName(segment));
    return content;
  }

  /** Leaves out the segments that cannot be read, and then throws the first such failure. */
  async function merge(run: readonly Segment[], signal: AbortSignal): Promise<void> {
    let [parts, lines, bytes] = [[] as Segment[], [] as string[], 0];
    async function flush(): Promise<void> {
      if (parts.length > 1 && (await isOurs(parts.at(-1)!))) {
        const name = segmentName({ after: parts[0]!.after, last: parts.at(-1)!.last });
        await claim.confirm();
        await putLines(store, name, lines);
        damaged.delete(name);
      }
      [parts, lines, bytes] = [[], [], 0];
    }
    const failures: unknown[] = [];
    for await (const [segment, content] of readAhead(run, (each) => read(each).catch((error: unknown) => void failures.push(error)))) {
      signal.throwIfAborted();
      if (failures.length >= limits.storeFailuresPerPassMax) break;
      const size = content?.lines.reduce((sum, line) => sum + line.length, 0) ?? 0;
      if (content === undefined || bytes + size > limits.backupSegmentBytesMax) await flush();
      if (content === undefined) continue;
      parts.push(segment);
      for (const line of content.lines) lines.push(line);
      bytes += size;
    }
    await flush();
    if (failures.length > 0) throw failures[0];
  }

  async function deleteCovered(cover: Segment, others: readonly Segment[], pass: Pass): Promise<void> {
    const content = (await isOurs(cover)) ? await read(cover) : undefined;
    if (content === undefined) return;
    const isContained = ({ last: { commit, hash } }: Segment) => markOf(content.commits[commit - cover.after.commit - 1]!).hash === hash;
    await claim.confirm();
    await pass.deleteEach('merged', others.filter(isContained).map(segmentName));
  }

  /** Returns true if it has made progress, and more files are waiting. */
  async function mergeSome(copied: number, pass: Pass, signal: AbortSignal): Promise<boolean> {
    const cuts = (await listFullBackups(store)).map(({ mark }) => mark.commit);
    const before = await list(copied);
    const waiting = before.chains.flatMap((chain) => findRuns(chain, before.bytesOf, cuts));
    const end = waiting.flat()[limits.backupMergeFilesMax]?.last.commit ?? Infinity;
    const runs = waiting.map((run) => run.filter((segment) => segment.last.commit < end)).filter((run) => run.length > 1);
    if (runs.length > 0 && (await keepsDeletedFiles(store))) return false;
    await pass.each(
      'merge the files after commit',
      runs,
      ([first]) => String(first!.after.commit),
      (run) => merge(run, signal),
    );

    const { all, chains } = runs.length > 0 ? await list(copied) : before;
    const covered = findCovered(chains.flat(), all);
    await pass.each(
      'read back',
      covered,
      ([cover]) => segmentName(cover),
      ([cover, others]) => deleteCovered(cover, others, pass),
    );
    return end < Infinity && covered.size > 0;
  }

  return {
    problems: () => problems,
    async run(signal) {
      const copied = commits.copied().commit;
      if (signal.aborted || !schedule.isDue() || (copied === mergedUpTo && damaged.size === 0)) return;
      const pass = startPass(claim, signal);
      const hasMore = await pass.attempt('merge its files of commits', () => mergeSome(copied, pass, signal));
      problems = pass.problems;
      if (problems.length > 0) return schedule.note('failed');
      if (hasMore) return;
      mergedUpTo = copied;
      schedule.note('done');
    },
  };
}

/** Under a lock, a merge would free nothing, and its file would be locked for longer than the content may stay. */
async function keepsDeletedFiles(store: BackupStore): Promise<boolean> {
  const name = 'commits/lock-probe';
  await store.put(name, Buffer.from('Starling tests whether it can delete this file.\n'));
  return !(await store.delete(name).catch((error: unknown) => (error instanceof FileLocked ? false : Promise.reject(error))));
}
