import { setImmediate } from 'node:timers/promises';
import type { ThrottledJob } from './log-walk.ts';
import type { Spill } from './spill.ts';

// An external merge sort. A check does not remember each user and post while it reads the log: it writes notes about them, and afterwards gets
// those of one subject after the other. It does without PostgreSQL, since a log can be verified alone.

export interface Sorting extends ThrottledJob {
  readonly spill: Spill;
  readonly sizes?: SortSizes | undefined;
}

export interface SortSizes {
  /** Notes that are sorted in memory. */
  readonly notesPerRun: number;
  readonly runsPerMerge: number;
}

/** Some 5 MB while notes come, 12 MB while they are merged. Up to 8 million notes are written once, up to 4 billion twice. */
const usualSizes: SortSizes = { notesPerRun: 16_384, runsPerMerge: 512 };

const notesPerReport = 2_048;

/** Takes the notes about one subject. */
export interface Group<Note> {
  take(note: Note, order: number): void;
  end?(): void | Promise<void>;
}

export interface Sorter<Note> {
  /** `order` is a whole number from 0 on, and `note` goes through JSON. */
  add(subject: string, order: number, note: Note): void;
  /** Once, after the last note: begins a group for each subject, and gives it its notes by their order. */
  drain(phase: string, groupOf: (subject: string) => Group<Note>): Promise<void>;
}

type Run = IterableIterator<string, undefined>;

export function createSorter<Note>({ spill, signal, report, pauseIfDue, sizes = usualSizes }: Sorting): Sorter<Note> {
  const runs: Run[] = [];
  const lines: string[] = [];
  let total = 0;

  /** Lets Ctrl-C be heard. */
  async function pause(): Promise<void> {
    await (pauseIfDue?.() ?? setImmediate());
    signal.throwIfAborted();
  }

  async function mergeOnDisk(some: readonly Run[]): Promise<Run> {
    const parts: Run[] = [];
    for (const line of merged(some)) {
      if (lines.push(line) < sizes.notesPerRun) continue;
      parts.push(spill.put(lines.splice(0)));
      await pause();
    }
    if (lines.length > 0) parts.push(spill.put(lines.splice(0)));
    return chained(parts);
  }

  return {
    add(subject, order, note) {
      const digits = String(order);
      // Only a damaged log has such subjects.
      const plain = subject.replace(/[\t\n]/g, (sign) => JSON.stringify(sign));
      // With their length in front, numbers sort as texts do.
      lines.push([plain, digits.length.toString(36) + digits, JSON.stringify(note)].join('\t'));
      total += 1;
      if (lines.length === sizes.notesPerRun) runs.push(spill.put(lines.splice(0).toSorted()));
    },
    async drain(phase, groupOf) {
      runs.push(lines.splice(0).toSorted().values());
      while (runs.length > sizes.runsPerMerge) runs.push(await mergeOnDisk(runs.splice(0, sizes.runsPerMerge)));
      let current: string | undefined;
      let group: Group<Note> | undefined;
      let done = 0;
      for (const line of merged(runs.splice(0))) {
        const first = line.indexOf('\t');
        const second = line.indexOf('\t', first + 1);
        const subject = line.slice(0, first);
        if (subject !== current) {
          if (group?.end) await group.end();
          group = groupOf(subject);
          current = subject;
        }
        group!.take(JSON.parse(line.slice(second + 1)) as Note, Number(line.slice(first + 2, second)));
        done += 1;
        if (done % notesPerReport > 0 && done < total) continue;
        report({ phase, done, total, unit: 'records' });
        await pause();
      }
      await group?.end?.();
    },
  };
}

function merged(runs: readonly Run[]): Run {
  const half = runs.length >> 1;
  return half === 0 ? runs[0]! : mergedPair(merged(runs.slice(0, half)), merged(runs.slice(half)));
}

function* mergedPair(left: Run, right: Run): Run {
  let next = right.next().value;
  for (const line of left) {
    for (; next !== undefined && next < line; next = right.next().value) yield next;
    yield line;
  }
  for (; next !== undefined; next = right.next().value) yield next;
}

/** A part that has been read is let go, with its buffer. */
function* chained(parts: Run[]): Run {
  while (parts.length > 0) yield* parts.shift()!;
}
