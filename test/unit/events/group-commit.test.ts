import { describe, expect, it } from 'vitest';
import {
  AppendOutcomeUnknown,
  LogUnavailable,
  WrongExpectedVersion,
  type NewCommit,
  type StreamHead,
} from '../../../src/events/event-log.ts';
import { appendsPerGroupMax } from '../../../src/events/lmdb/append-queue.ts';
import { createGroupCommit } from '../../../src/events/lmdb/group-commit.ts';
import type { EncodedCommit } from '../../../src/events/lmdb/format.ts';
import type { LogId, StreamName } from '../../../src/events/ids.ts';
import { eventually } from '../../support/wait-for.ts';
import { eventTypes } from '../../../src/network/events.ts';

const logId = '00000000-0000-4000-8000-000000000000' as LogId;
const [a, b, c] = ['a', 'b', 'c'] as unknown as [StreamName, StreamName, StreamName];
const commit: NewCommit = { events: [{ type: 'CommandNoted' }], time: 1 };

/** A fake disk whose writes block until the test completes them. */
function createDisk() {
  const heads = new Map<StreamName, StreamHead>();
  const started: { group: readonly EncodedCommit[]; succeed: () => void; fail: (error: Error) => void }[] = [];
  const written: number[] = [];
  const stopped: Error[] = [];
  const appends = createGroupCommit({
    eventTypes,
    logId,
    last: 0,
    headOf: (stream) => heads.get(stream),
    write: (group) => new Promise((succeed, fail) => void started.push({ group, succeed, fail })),
    onWritten(group) {
      for (const { head, recorded } of group) {
        heads.set(recorded.stream, head);
        written.push(recorded.commit);
      }
    },
    onStopped: (error) => void stopped.push(error),
  });
  const write = (number: number) => eventually(() => started[number], `write ${number} has started`);
  return { appends, write, started, written, stopped };
}

describe('group commit', () => {
  it('neither acknowledges nor publishes a commit before it is on disk', async () => {
    const disk = createDisk();
    let acknowledged = false;
    const append = disk.appends.append(a, 'no-stream', [commit]).then(([head]) => {
      acknowledged = true;
      return head;
    });
    const first = await disk.write(0);
    await new Promise(setImmediate);
    expect([acknowledged, disk.written]).toEqual([false, []]);
    first.succeed();
    expect(await append).toEqual({ version: 0, position: { logId, commit: 1, index: 0 } });
    expect(disk.written).toEqual([1]);
  });

  it('batches appends that arrive during a write into the next write', async () => {
    const disk = createDisk();
    const one = disk.appends.append(a, 'no-stream', [commit]);
    const first = await disk.write(0);
    const more = [b, c].map((stream) => disk.appends.append(stream, 'no-stream', [commit]));
    expect(disk.started).toHaveLength(1);
    first.succeed();
    await one;
    const second = await disk.write(1);
    expect(second.group.map(({ recorded }) => recorded.stream)).toEqual([b, c]);
    second.succeed();
    expect((await Promise.all(more)).map(([{ position }]) => position.commit)).toEqual([2, 3]);
  });

  it('puts appends of one stream into one group when each expects the one before', async () => {
    const disk = createDisk();
    const heads = [0, 1, 2].map((version) => ({ version, position: { logId, commit: version + 1, index: 0 } }));
    const chain = ['no-stream' as const, heads[0]!, heads[1]!].map((expected) => disk.appends.append(a, expected, [commit]));
    const { group, succeed } = await disk.write(0);
    expect(group.map(({ recorded }) => [recorded.firstVersion, recorded.predecessor])).toEqual([
      [0, null],
      [1, 1],
      [2, 2],
    ]);
    succeed();
    expect((await Promise.all(chain)).flat()).toEqual(heads);
  });

  it('limits the size of a group', async () => {
    const disk = createDisk();
    const count = appendsPerGroupMax + 10;
    const all = Promise.all(Array.from({ length: count }, (_, n) => disk.appends.append(`s${n}` as StreamName, 'no-stream', [commit])));
    const first = await disk.write(0);
    expect(first.group).toHaveLength(appendsPerGroupMax);
    first.succeed();
    const second = await disk.write(1);
    expect(second.group).toHaveLength(10);
    second.succeed();
    await all;
  });

  it('never splits an append of several commits over two groups, and writes one that is larger than a group alone', async () => {
    const disk = createDisk();
    const many = (count: number) => Array.from({ length: count }, () => commit) as unknown as readonly [NewCommit, ...NewCommit[]];
    const appends = [a, b, c].map((stream, n) => disk.appends.append(stream, 'no-stream', many(n === 2 ? appendsPerGroupMax + 1 : 3)));
    const filling = disk.appends.append('d' as StreamName, 'no-stream', many(appendsPerGroupMax - 1));
    const sizes: number[] = [];
    for (const number of [0, 1, 2]) {
      const { group, succeed } = await disk.write(number);
      sizes.push(group.length);
      succeed();
    }
    expect(sizes).toEqual([6, appendsPerGroupMax + 1, appendsPerGroupMax - 1]);
    const heads = await Promise.all([...appends, filling]);
    expect(heads.map((each) => each.map(({ version }) => version))).toEqual(
      [3, 3, appendsPerGroupMax + 1, appendsPerGroupMax - 1].map((length) => Array.from({ length }, (_, version) => version)),
    );
  });

  it('appends all of several commits or none', async () => {
    const disk = createDisk();
    const both = disk.appends.append(a, 'no-stream', [commit, commit]);
    const conflicting = disk.appends.append(a, { version: 0, position: { logId, commit: 1, index: 0 } }, [commit]);
    const rejected = expect(conflicting).rejects.toThrow(WrongExpectedVersion);
    const first = await disk.write(0);
    first.fail(new LogUnavailable('no space left'));
    await expect(both).rejects.toThrow('no space left');
    await rejected;
    const malformed = { ...commit, time: 0.5 };
    await expect(disk.appends.append(a, 'no-stream', [commit, malformed])).rejects.toThrow('whole milliseconds');
    const again = disk.appends.append(a, 'no-stream', [commit, commit]);
    (await disk.write(1)).succeed();
    expect((await again).map(({ position }) => position.commit)).toEqual([1, 2]);
    expect(disk.written).toEqual([1, 2]);
  });

  it('rejects a conflicting append only after the winning append has settled', async () => {
    const disk = createDisk();
    const winner = disk.appends.append(a, 'no-stream', [commit]);
    let rejected: unknown;
    const conflicting = disk.appends.append(a, 'no-stream', [commit]).catch((error: unknown) => (rejected = error));
    const first = await disk.write(0);
    await new Promise(setImmediate);
    expect(rejected).toBeUndefined();
    first.succeed();
    await winner;
    await conflicting;
    expect(rejected).toBeInstanceOf(WrongExpectedVersion);
  });

  it('rejects all queued appends after a failed write, and then continues from the previous state', async () => {
    const disk = createDisk();
    const failing = disk.appends.append(a, 'no-stream', [commit]);
    const first = await disk.write(0);
    const behind = disk.appends.append(a, { version: 0, position: { logId, commit: 1, index: 0 } }, [commit]);
    const conflicting = disk.appends.append(a, 'no-stream', [commit]);
    const full = new LogUnavailable('no space left');
    first.fail(full);
    const [one, two, three] = await Promise.allSettled([failing, behind, conflicting]);
    expect(one).toMatchObject({ reason: full });
    expect(two).toMatchObject({ reason: { code: 'LOG_UNAVAILABLE', cause: full } });
    expect(three).toMatchObject({ reason: { code: 'WRONG_EXPECTED_VERSION' } });
    const again = disk.appends.append(a, 'no-stream', [commit]);
    (await disk.write(1)).succeed();
    expect((await again)[0].position.commit).toBe(1);
    expect(disk.written).toEqual([1]);
  });

  it('reports a write with an unknown outcome, and stops', async () => {
    const disk = createDisk();
    const failing = disk.appends.append(a, 'no-stream', [commit]);
    const first = await disk.write(0);
    const behind = disk.appends.append(b, 'no-stream', [commit]);
    first.fail(new AppendOutcomeUnknown('input/output error'));
    const [one, two] = await Promise.allSettled([failing, behind]);
    expect(one).toMatchObject({ reason: { code: 'APPEND_OUTCOME_UNKNOWN' } });
    expect(two).toMatchObject({ reason: { code: 'LOG_UNAVAILABLE' } });
    expect(() => disk.appends.assertRunning()).toThrow(LogUnavailable);
    expect(disk.stopped).toHaveLength(1);
    await expect(disk.appends.append(c, 'no-stream', [commit])).rejects.toThrow('restart the process');
    await disk.appends.close();
    expect(disk.started).toHaveLength(1);
  });

  it('finishes queued appends before it closes', async () => {
    const disk = createDisk();
    const running = disk.appends.append(a, 'no-stream', [commit]);
    const first = await disk.write(0);
    const closed = disk.appends.close();
    await expect(disk.appends.append(b, 'no-stream', [commit])).rejects.toThrow('closed');
    first.succeed();
    await Promise.all([running, closed, disk.appends.close()]);
  });
});
