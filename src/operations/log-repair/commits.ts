import { setImmediate as nextTurn } from 'node:timers/promises';
import { commitsPerBatchMax } from '../../events/batches.ts';
import { LogCorrupt, LogUnavailable, type EventLog, type RecordedCommit } from '../../events/event-log.ts';
import type { StreamName } from '../../events/ids.ts';
import type { LogDescriptor } from '../../events/log-descriptor.ts';
import { headAfter } from '../../events/stream-chain.ts';
import { LargeMap } from '../../platform/collections/large-collections.ts';
import type { OperationContext } from '../runtime/context.ts';

/** A log that may have gaps. A repair stacks several of these, so that it never holds a log in memory. */
export interface Commits {
  readonly last: number;
  at(number: number): RecordedCommit | undefined;
}

/** Takes from `filler` what `commits` lacks. */
export function fillGaps(commits: Commits, filler: Commits): Commits {
  return { last: Math.max(commits.last, filler.last), at: (number) => commits.at(number) ?? filler.at(number) };
}

export function commitsOf(list: readonly RecordedCommit[]): Commits {
  const byNumber = new Map(list.map((commit) => [commit.commit, commit]));
  return { last: list.reduce((last, { commit }) => Math.max(last, commit), 0), at: (number) => byNumber.get(number) };
}

/** Visits the numbers from 1 to `last`, with progress. */
export async function scan(last: number, phase: string, operation: OperationContext, visit: (number: number) => void): Promise<void> {
  for (let number = 1; number <= last; number += 1) {
    visit(number);
    if (number % commitsPerBatchMax !== 0 && number < last) continue;
    operation.report({ phase, done: number, total: last, unit: 'commits' });
    await nextTurn();
    operation.signal.throwIfAborted();
  }
}

/** Presents commits without gaps as a read-only log, which needs no stored index. */
export function asLog(commits: Commits, { id, namespace }: LogDescriptor): EventLog {
  const { last } = commits;
  let heads: LargeMap<StreamName, number> | undefined;

  function at(number: number): RecordedCommit {
    const commit = commits.at(number);
    if (commit === undefined) throw new LogCorrupt(`commit ${number} is missing from the log`);
    return commit;
  }

  function lastOf(stream: StreamName): number | null {
    if (heads === undefined) {
      heads = new LargeMap();
      for (let number = 1; number <= last; number += 1) heads.set(at(number).stream, number);
    }
    return heads.get(stream) ?? null;
  }

  return {
    id,
    namespace,
    dense: true,
    append: () => Promise.reject(new LogUnavailable('the log was opened read-only')),
    commitAt: async ({ commit }) => (commit >= 1 && commit <= last ? at(commit) : undefined),
    tail: async () => (last === 0 ? undefined : { position: headAfter(id, at(last)).position, time: at(last).time }),
    async head(stream) {
      const number = lastOf(stream);
      return number === null ? 'no-stream' : headAfter(id, at(number));
    },
    async *read(stream, fromVersion = 0) {
      const numbers: number[] = [];
      for (let number = lastOf(stream); number !== null;) {
        const { firstVersion, events, predecessor } = at(number);
        if (firstVersion + events.length <= fromVersion) break;
        numbers.push(number);
        number = predecessor;
      }
      for (const number of numbers.toReversed()) yield [at(number)];
    },
    async *subscribe(after, signal) {
      for (let first = after === 'start' ? 1 : after.commit + 1; first <= last && !signal.aborted; first += commitsPerBatchMax) {
        yield Array.from({ length: Math.min(commitsPerBatchMax, last - first + 1) }, (_, index) => at(first + index));
        await nextTurn();
      }
    },
    close: () => Promise.resolve(),
  };
}

/** For example, "commits 3, 7 to 9". The numbers must be sorted. */
export function nameCommits(numbers: readonly number[]): string {
  const ranges: [number, number][] = [];
  for (const number of numbers)
    if (ranges.at(-1)?.[1] === number - 1) ranges.at(-1)![1] = number;
    else ranges.push([number, number]);
  const names = ranges.map(([first, last]) => (first === last ? first : `${first} to ${last}`));
  return `${numbers.length === 1 ? 'commit' : 'commits'} ${names.join(', ')}`;
}
