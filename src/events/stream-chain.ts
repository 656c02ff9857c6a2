import assert from 'node:assert/strict';
import type { LogId, StreamName } from './ids.ts';
import { limits } from '../config/limits.ts';
import { lastPositionOf } from './position.ts';
import { LogCorrupt, type NewCommit, type RecordedCommit, type StreamHead, type ExpectedVersion, type NonEmpty } from './event-log.ts';

// Helpers shared by all log adapters for linking and validating the commits of a stream.

/** Uses assertions because a malformed commit is a bug in the caller, so retrying cannot help. */
export function assertWellFormed(stream: StreamName, commit: NewCommit): void {
  assert(
    commit.events.length > 0 && commit.events.length <= limits.eventsPerCommitMax,
    `${stream}: a commit holds 1 to ${limits.eventsPerCommitMax} events`,
  );
  assert(Number.isSafeInteger(commit.time), `${stream}: the time of a commit must be in whole milliseconds`);
}

export function assertSize(stream: StreamName, bytes: number): void {
  assert(bytes <= limits.commitBytesMax, `${stream}: a commit of ${bytes} bytes exceeds ${limits.commitBytesMax}`);
}

/** Returns whether a stream's head matches the writer's expected version. */
export function isExpected(expected: ExpectedVersion, head: StreamHead | undefined): boolean {
  if (expected === 'no-stream' || head === undefined) return expected === 'no-stream' && head === undefined;
  const [theirs, ours] = [expected.position, head.position];
  return expected.version === head.version && theirs.commit === ours.commit && theirs.index === ours.index && theirs.logId === ours.logId;
}

/** Returns the head of a stream whose last commit is `commit`. */
export function headAfter(logId: LogId, commit: RecordedCommit): StreamHead {
  return { version: commit.firstVersion + commit.events.length - 1, position: lastPositionOf(logId, commit) };
}

/**
 * Builds the records for a multi-commit append. The first follows the current head, `before`, and each later one follows the previous
 * record.
 */
export function buildChain<Link extends { readonly head: StreamHead }>(
  before: StreamHead | undefined,
  [first, ...others]: NonEmpty<NewCommit>,
  build: (commit: NewCommit, before: StreamHead | undefined, index: number) => Link,
): NonEmpty<Link> {
  const chain: [Link, ...Link[]] = [build(first, before, 0)];
  for (const commit of others) chain.push(build(commit, chain.at(-1)!.head, chain.length));
  return chain;
}

/** Returns the stream's head after each commit. */
export function headsOf([first, ...others]: NonEmpty<{ readonly head: StreamHead }>): NonEmpty<StreamHead> {
  return [first.head, ...others.map(({ head }) => head)];
}

/**
 * Returns a function that checks consecutively read commits for gaps, and throws `LogCorrupt` if it finds one.
 * With `fromStart`, the first commit must be the first of the stream.
 */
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
