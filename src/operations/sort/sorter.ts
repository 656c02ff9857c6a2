import { setImmediate } from 'node:timers/promises';
import type { Spill } from './spill.ts';
import type { ThrottledOperation } from '../runtime/context.ts';

// An external merge sort. Instead of holding every user and post in memory, an operation emits records while it reads the log, and then
// processes them grouped by subject. It does not use PostgreSQL, because a log can be verified without a database.

export interface SortContext extends ThrottledOperation {
  readonly spill: Spill;
  readonly sizes?: SortSizes | undefined;
}

export interface SortSizes {
  /** The number of records sorted in memory at a time. */
  readonly recordsPerRun: number;
  readonly runsPerMerge: number;
}

/**
 * Uses about 5 MB while collecting and 12 MB while merging. Up to 8 million records are written to disk once, and up to 4 billion twice.
 */
const defaultSizes: SortSizes = { recordsPerRun: 16_384, runsPerMerge: 512 };

const recordsPerReport = 2_048;

/** Receives the records of one subject. */
export interface Group<Item> {
  take(item: Item, order: number): void;
  end?(): void | Promise<void>;
}

export interface Sorter<Item> {
  /** `order` is a non-negative integer. `item` must be serializable as JSON. */
  add(subject: string, order: number, item: Item): void;
  /** Call this once, after the last `add`. It creates a group for each subject and passes it that subject's records in order. */
  drain(phase: string, createGroup: (subject: string) => Group<Item>): Promise<void>;
}

type Run = IterableIterator<string, undefined>;

export function createSorter<Item>({ spill, signal, report, pauseIfDue, sizes = defaultSizes }: SortContext): Sorter<Item> {
  const runs: Run[] = [];
  const lines: string[] = [];
  let total = 0;

  /** Yields to the event loop, so that Ctrl-C works. */
  async function pause(): Promise<void> {
    await (pauseIfDue?.() ?? setImmediate());
    signal.throwIfAborted();
  }

  async function mergeOnDisk(inputs: readonly Run[]): Promise<Run> {
    const parts: Run[] = [];
    for (const line of mergeRuns(inputs)) {
      if (lines.push(line) < sizes.recordsPerRun) continue;
      parts.push(spill.put(lines.splice(0)));
      await pause();
    }
    if (lines.length > 0) parts.push(spill.put(lines.splice(0)));
    return concatRuns(parts);
  }

  return {
    add(subject, order, item) {
      const digits = String(order);
      // Only a damaged log has subjects with tabs or line breaks.
      const plain = subject.replace(/[\t\n]/g, (character) => JSON.stringify(character));
      // A length prefix makes numbers sort correctly as strings.
      lines.push([plain, digits.length.toString(36) + digits, JSON.stringify(item)].join('\t'));
      total += 1;
      if (lines.length === sizes.recordsPerRun) runs.push(spill.put(lines.splice(0).toSorted()));
    },
    async drain(phase, createGroup) {
      runs.push(lines.splice(0).toSorted().values());
      while (runs.length > sizes.runsPerMerge) runs.push(await mergeOnDisk(runs.splice(0, sizes.runsPerMerge)));
      let current: string | undefined;
      let group: Group<Item> | undefined;
      let done = 0;
      for (const line of mergeRuns(runs.splice(0))) {
        const first = line.indexOf('\t');
        const second = line.indexOf('\t', first + 1);
        const subject = line.slice(0, first);
        if (subject !== current) {
          if (group?.end) await group.end();
          group = createGroup(subject);
          current = subject;
        }
        group!.take(JSON.parse(line.slice(second + 1)) as Item, Number(line.slice(first + 2, second)));
        done += 1;
        if (done % recordsPerReport > 0 && done < total) continue;
        report({ phase, done, total, unit: 'records' });
        await pause();
      }
      await group?.end?.();
    },
  };
}

function mergeRuns(runs: readonly Run[]): Run {
  const half = runs.length >> 1;
  return half === 0 ? runs[0]! : mergePair(mergeRuns(runs.slice(0, half)), mergeRuns(runs.slice(half)));
}

function* mergePair(left: Run, right: Run): Run {
  let next = right.next().value;
  for (const line of left) {
    for (; next !== undefined && next < line; next = right.next().value) yield next;
    yield line;
  }
  for (; next !== undefined; next = right.next().value) yield next;
}

/** Releases each part and its buffer after reading it. */
function* concatRuns(parts: Run[]): Run {
  while (parts.length > 0) yield* parts.shift()!;
}
