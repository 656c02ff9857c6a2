import { fc } from '../../support/fast-check.ts';
import { describe, expect, it } from 'vitest';
import type { StreamHead } from '../../../src/events/event-log.ts';
import type { LogId, StreamName } from '../../../src/events/ids.ts';
import { createStreamHeads, bufferedHeadsMax, unindexedCommitsMax } from '../../../src/events/lmdb/stream-heads.ts';

const logId = '00000000-0000-4000-8000-000000000000' as LogId;
const headOf = (commit: number): StreamHead => ({ version: commit, position: { logId, commit, index: 0 } });

/** A fake on-disk index. Like the real one, it is written in slices, and a write may be lost. */
function createTable() {
  const disk = new Map<StreamName, StreamHead>();
  let indexed = 0;
  const open = () => createStreamHeads({ indexed, headOnDisk: (stream) => disk.get(stream) });
  const write = (slice: ReturnType<ReturnType<typeof open>['slice']>) => {
    for (const [stream, head] of slice?.heads ?? []) disk.set(stream, head);
    indexed = slice?.indexed ?? indexed;
  };
  return { disk, open, write, indexed: () => indexed };
}

describe('stream heads', () => {
  it('are buffered in memory up to a limit, and then flushed in sorted slices', () => {
    const table = createTable();
    const heads = table.open();
    const streams = bufferedHeadsMax;
    for (let commit = 1; commit <= streams; commit += 1) {
      expect(heads.slice(1)).toBeUndefined();
      heads.record(`s${(commit * 7_919) % streams}` as StreamName, headOf(commit));
    }
    const flushed: StreamName[] = [];
    while (table.indexed() === 0) {
      const slice = heads.slice(100);
      expect(slice?.heads.length).toBeLessThanOrEqual(200);
      flushed.push(...(slice?.heads ?? []).map(([stream]) => stream));
      table.write(slice);
      if (slice) heads.markWritten(slice);
    }
    expect(flushed).toEqual(flushed.toSorted());
    expect([flushed.length, table.indexed()]).toEqual([streams, streams]);
    expect(heads.remaining()).toBeUndefined();
  });

  it('are evicted from memory once they are on disk and the next flush starts', () => {
    const table = createTable();
    const diskReads: StreamName[] = [];
    const headOnDisk = (stream: StreamName) => {
      diskReads.push(stream);
      return table.disk.get(stream);
    };
    const heads = createStreamHeads({ indexed: 0, headOnDisk });
    for (let last = 0; last < 2 * bufferedHeadsMax;) {
      for (let n = 0; n < bufferedHeadsMax; n += 1) heads.record(`s${(last += 1)}` as StreamName, headOf(last));
      while (table.indexed() < last) {
        const slice = heads.slice(1_000)!;
        table.write(slice);
        heads.markWritten(slice);
      }
    }
    const [early, late] = ['s1', `s${2 * bufferedHeadsMax}`] as StreamName[];
    expect(heads.get(late!)).toEqual(headOf(2 * bufferedHeadsMax));
    expect(diskReads).toEqual([]);
    expect(heads.get(early!)).toEqual(headOf(1));
    expect(diskReads).toEqual([early]);
    expect(heads.slice(1)).toBeUndefined();
  });

  it('are also flushed after many commits to few streams', () => {
    const heads = createTable().open();
    for (let commit = 1; commit <= unindexedCommitsMax; commit += 1) heads.record('one' as StreamName, headOf(commit));
    expect(heads.slice(1)).toEqual({ heads: [['one', headOf(unindexedCommitsMax)]], indexed: unindexedCommitsMax });
  });

  it('are always correct, and can be rebuilt after a crash from the unindexed commits', async () => {
    const step = fc.record({ stream: fc.nat(9_000), lost: fc.boolean(), crash: fc.nat(2_000).map((n) => n === 0) });
    await fc.assert(
      fc.property(fc.array(step, { minLength: 12_000, maxLength: 20_000 }), (steps) => {
        const table = createTable();
        let heads = table.open();
        const commits: StreamName[] = [];
        const last = new Map<StreamName, StreamHead>();
        for (const { stream, lost, crash } of steps) {
          const name = `s${stream}` as StreamName;
          const slice = heads.slice(1);
          // A group that fails writes neither its commits nor its slice.
          if (lost) continue;
          table.write(slice);
          if (slice) heads.markWritten(slice);
          commits.push(name);
          last.set(name, headOf(commits.length));
          heads.record(name, headOf(commits.length));
          if (crash) {
            heads = table.open();
            for (let commit = table.indexed() + 1; commit <= commits.length; commit += 1)
              heads.record(commits[commit - 1]!, headOf(commit));
          }
          if (heads.get(name) !== last.get(name)) expect(heads.get(name)).toEqual(last.get(name));
        }
        for (const [name, head] of last) if (heads.get(name)?.version !== head.version) expect(heads.get(name)).toEqual(head);
        table.write(heads.remaining());
        for (const [name, head] of last) if (table.disk.get(name)?.version !== head.version) expect(table.disk.get(name)).toEqual(head);
      }),
      { numRuns: 2 },
    );
  });
});
