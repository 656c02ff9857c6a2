import assert from 'node:assert/strict';
import type { LogId, StreamName } from './ids.ts';
import { limits } from '../config/limits.ts';
import { lastPositionOf } from './position.ts';
import { LogCorrupt } from './event-log.ts';
import type { NewCommit, RecordedCommit, StreamHead, ExpectedVersion, NonEmpty } from './event-log.ts';

// What all adapters share: how the commits of one stream follow each other.

/** A malformed commit is a bug of the caller, and trying again will not help. */
export function assertWellFormed(stream: StreamName, commit: NewCommit): void {
  assert(
    commit.events.length > 0 && commit.events.length <= limits.eventsPerCommitMax,
    `${stream}: a commit holds 1 to ${limits.eventsPerCommitMax} events`,
  );
  assert(Number.isSafeInteger(commit.time), `${stream}: the time of a commit is in whole milliseconds`);
}

export function assertSize(stream: StreamName, bytes: number): void {
  assert(bytes <= limits.commitBytesMax, `${stream}: a commit of ${bytes} bytes exceeds ${limits.commitBytesMax}`);
}

/** Does the stream end where the writer expects it? */
export function isExpected(expected: ExpectedVersion, head: StreamHead | undefined): boolean {
  if (expected === 'no-stream' || head === undefined) return expected === 'no-stream' && head === undefined;
  const [theirs, ours] = [expected.position, head.position];
  return expected.version === head.version && theirs.commit === ours.commit && theirs.index === ours.index && theirs.logId === ours.logId;
}

/** The stream's end once `commit` is its last. */
export function headAfter(logId: LogId, commit: RecordedCommit): StreamHead {
  return { version: commit.firstVersion + commit.events.length - 1, position: lastPositionOf(logId, commit) };
}

/** Makes the records of several commits of one append. Each follows the previous one; the first follows `before`, the end of the stream. */
export function inChain<Made extends { readonly head: StreamHead }>(
  before: StreamHead | undefined,
  [first, ...others]: NonEmpty<NewCommit>,
  make: (commit: NewCommit, before: StreamHead | undefined, index: number) => Made,
): NonEmpty<Made> {
  const chain: [Made, ...Made[]] = [make(first, before, 0)];
  for (const commit of others) chain.push(make(commit, chain.at(-1)!.head, chain.length));
  return chain;
}

/** The stream's end after each of the commits. */
export function headsOf([first, ...others]: NonEmpty<{ readonly head: StreamHead }>): NonEmpty<StreamHead> {
  return [first.head, ...others.map(({ head }) => head)];
}

/** Returns a check for commits that are read in order: is the stream complete? `fromStart`: the first one must be the first of the stream. @throws {LogCorrupt} */
export function createChainCheck(stream: StreamName, fromStart: boolean): (commit: RecordedCommit) => void {
  let expected: { readonly version: number; readonly predecessor: number | null } | undefined = fromStart
    ? { version: 0, predecessor: null }
    : undefined;
  return (commit) => {
    const { firstVersion, predecessor } = commit;
    if (commit.stream !== stream)
      throw new LogCorrupt(`commit ${commit.commit} belongs to ${commit.stream}, but was read as part of ${stream}`);
    if (expected !== undefined && (predecessor !== expected.predecessor || firstVersion !== expected.version)) {
      throw new LogCorrupt(
        `${stream}: the chain is broken at commit ${commit.commit}: it has version ${firstVersion} and follows commit ${predecessor}, ` +
          `but version ${expected.version} after commit ${expected.predecessor} comes next`,
      );
    }
    expected = { version: firstVersion + commit.events.length, predecessor: commit.commit };
  };
}
