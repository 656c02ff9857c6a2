import { describe, expect, it } from 'vitest';
import type { RecordedCommit } from '../../../src/events/event-log.ts';
import type { StreamName } from '../../../src/events/ids.ts';
import { createPredecessorCheck, chainCheckStreamsMax } from '../../../src/projections/runner/commit-source.ts';

const commit = (number: number, stream: string, predecessor: number | null): RecordedCommit => ({
  commit: number,
  stream: stream as StreamName,
  firstVersion: 0,
  predecessor,
  time: 0,
  events: [{ type: 'CommandNoted' }],
});

describe('the predecessor check', () => {
  it('accepts streams without gaps, from any starting position', () => {
    const fromStart = createPredecessorCheck(0);
    fromStart(commit(1, 'a', null));
    fromStart(commit(2, 'b', null));
    fromStart(commit(3, 'a', 1));
    const fromMiddle = createPredecessorCheck(2);
    fromMiddle(commit(3, 'a', 1));
    fromMiddle(commit(4, 'a', 3));
  });

  it('detects a missing commit, even before the first commit that it sees in a stream', () => {
    const check = createPredecessorCheck(2);
    check(commit(3, 'a', 1));
    expect(() => check(commit(5, 'a', 4))).toThrow('commit 5 of a follows 4, but the last one seen there is 3');
    expect(() => check(commit(6, 'b', 4))).toThrow('commit 6 of b follows 4, but the last one seen there is none');
    expect(() => check(commit(7, 'a', null))).toThrow('follows none');
  });

  it('resumes checking a stream that was evicted', () => {
    const check = createPredecessorCheck(0);
    for (let number = 1; number <= chainCheckStreamsMax + 1; number += 1) check(commit(number, `stream-${number}`, null));
    check(commit(chainCheckStreamsMax + 2, 'stream-1', 1));
    // Adding stream-1 again has evicted stream-2.
    check(commit(chainCheckStreamsMax + 3, 'stream-2', null));
    expect(() => check(commit(chainCheckStreamsMax + 4, 'stream-1', null))).toThrow('follows none');
  });
});
