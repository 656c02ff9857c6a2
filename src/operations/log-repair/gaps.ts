import type { RecordedCommit } from '../../events/event-log.ts';
import type { StreamName } from '../../events/ids.ts';
import { LargeMap } from '../../platform/collections/large-collections.ts';
import type { OperationContext } from '../runtime/context.ts';
import { scan, type Commits } from './commits.ts';

/** A stream as of one of its commits. */
export interface StreamEnd {
  readonly commit: number;
  /** The number of events so far. */
  readonly length: number;
  readonly time: number;
}

/** What the sound commits reveal about the others. */
export interface Gaps {
  readonly missing: readonly number[];
  /** By the number of a missing commit: the next commit of its stream, and the last sound one before it. */
  readonly links: ReadonlyMap<number, { readonly next: RecordedCommit; readonly before: StreamEnd }>;
  endOf(stream: StreamName): StreamEnd;
}

const emptyStream: StreamEnd = { commit: 0, length: 0, time: 0 };

export const endAfter = ({ commit, firstVersion, events, time }: RecordedCommit): StreamEnd => ({
  commit,
  length: firstVersion + events.length,
  time,
});

export async function findGaps(commits: Commits, operation: OperationContext): Promise<Gaps> {
  const missing: number[] = [];
  const links = new Map<number, { next: RecordedCommit; before: StreamEnd }>();
  const ends = new LargeMap<StreamName, StreamEnd>();
  const endOf = (stream: StreamName) => ends.get(stream) ?? emptyStream;
  await scan(commits.last, 'checking the commits', operation, (number) => {
    const commit = commits.at(number);
    if (commit === undefined) return void missing.push(number);
    const before = endOf(commit.stream);
    if ((commit.predecessor ?? 0) > before.commit) links.set(commit.predecessor!, { next: commit, before });
    ends.set(commit.stream, endAfter(commit));
  });
  return { missing, links, endOf };
}
