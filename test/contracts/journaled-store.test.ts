import { hash } from 'node:crypto';
import { copyFile, readFile, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { AppendOutcomeUnknown, LogCorrupt, LogUnavailable, type StreamHead } from '../../src/events/event-log.ts';
import type { LmdbStore } from '../../src/events/lmdb/store.ts';
import type { LogId, StreamName } from '../../src/events/ids.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import { frameAlignment } from '../../src/events/lmdb/journal/frames.ts';
import { journalAreaBytes, openJournal, readJournal, type Journal } from '../../src/events/lmdb/journal/journal.ts';
import { createJournaledStore, journalFlushDelayMs, journalRetryMs } from '../../src/events/lmdb/journal/journaled-store.ts';
import { createReadOnlyStore, recoverFrom } from '../../src/events/lmdb/journal/recovery.ts';
import { decodeStored, encodedCommit, encodeHead, type EncodedCommit } from '../../src/events/lmdb/format.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { createManualClock } from '../support/manual-clock.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { eventTypes } from '../../src/network/events.ts';
import { fc } from '../support/fast-check.ts';

// The journal is a real file. The table is a test double, so that its writes can be blocked, failed or interrupted by a crash at any point.

const logId = '01928374-0000-7000-8000-000000000001' as LogId;
const stream = 'user-0a0a0a0a-0000-5000-8000-00000000000a' as StreamName;

interface Table {
  readonly store: LmdbStore;
  /** The commits that would survive a crash. */
  readonly commits: Uint8Array[];
  /** Blocks all writes until `release` is called. */
  hold(): void;
  release(): void;
  /** Fails all writes with this error, until it is called with undefined. */
  failWith(error: Error | undefined): void;
}

function createTable(commits: Uint8Array[] = []): Table {
  const heads = new Map<StreamName, StreamHead>();
  let held: { readonly released: Promise<void>; release(): void } | undefined;
  let failure: Error | undefined;
  let indexed = 0;
  const store: LmdbStore = {
    eventTypes,
    id: logId,
    namespace: 'n',
    descriptor: { id: logId, namespace: 'n' },
    path: '/data/log/log.mdb',
    last: () => commits.length,
    commit: (number) => commits[number - 1],
    head(name) {
      const head = heads.get(name);
      return head && encodeHead(head);
    },
    indexed: () => indexed,
    async write(group, slice) {
      await held?.released;
      if (failure) throw failure;
      const first = group[0]?.recorded.commit ?? commits.length + 1;
      if (first <= commits.length) return false;
      commits.push(...group.map(({ encoded }) => encoded));
      for (const [name, head] of slice?.heads ?? []) heads.set(name, head);
      indexed = slice?.indexed ?? indexed;
      return true;
    },
    writeDescriptor: () => Promise.resolve(),
    close: () => Promise.resolve(),
  };
  return {
    store,
    commits,
    hold() {
      let release = () => {};
      const released = new Promise<void>((resolve) => (release = resolve));
      held ??= { released, release };
    },
    release() {
      held?.release();
      held = undefined;
    },
    failWith: (error) => (failure = error),
  };
}

/** Builds consecutive commits starting at `first`, one for each text size. */
function commitsOf(first: number, sizes: readonly number[]): EncodedCommit[] {
  return sizes.map((size, index) => {
    const recorded = {
      ...{ commit: first + index, stream, firstVersion: first + index - 1, predecessor: first + index - 1 || null, time: 1 },
      events: [{ type: 'PostCreated', postId: '01928374-1234-7abc-8def-0123456789ab' as PostId, text: 'x'.repeat(size) }] as const,
    };
    return encodedCommit(logId, recorded, eventTypes);
  });
}

async function start(table: Table, path: string) {
  const clock = createManualClock();
  const journal = await openJournal(path, { logId, clock });
  /** Unblocks the table when the journal is out of space, because the write would otherwise wait forever. */
  const releasing = (has: boolean): boolean => (has || table.release(), has);
  const watched: Journal = {
    ...journal,
    fitsInArea: (bytes) => releasing(journal.fitsInArea(bytes)),
    hasSpace: (bytes) => releasing(journal.hasSpace(bytes)),
  };
  return { clock, journal, store: createJournaledStore(table.store, watched, { clock, logger: silentLogger }) };
}

/** Returns the commits that crash recovery would find. */
async function recovered(table: Table, path: string): Promise<Uint8Array[]> {
  const after = createTable([...table.commits]);
  await recoverFrom(readJournal(path, logId), after.store);
  return after.commits;
}

const bytesOf = (commits: readonly EncodedCommit[]) => commits.map(({ encoded }) => encoded);
/** Compare hashes, because some commits are large. */
const digestsOf = (stored: readonly Uint8Array[]) => stored.map((bytes) => hash('sha1', bytes));
const numbersOf = (stored: readonly Uint8Array[]) => stored.map((bytes, index) => decodeStored(index + 1, bytes, eventTypes).commit);

describe('a journaled store', () => {
  it('loses no acknowledged commit across any sequence of writes, failures and crashes', async () => {
    const half = journalAreaBytes / 2;
    const size = fc.oneof(fc.integer({ min: 0, max: 9_000 }), fc.constantFrom(half / 2, half - 1_000, half, 3 * half));
    const step = fc.oneof(
      { weight: 6, arbitrary: fc.array(size, { minLength: 1, maxLength: 4 }) },
      { weight: 2, arbitrary: fc.constant('wait' as const) },
      { weight: 2, arbitrary: fc.constantFrom('hold' as const, 'release' as const, 'full' as const, 'space' as const) },
      { weight: 1, arbitrary: fc.constantFrom('crash' as const, 'stop' as const) },
    );
    await fc.assert(
      fc.property(fc.array(step, { minLength: 5, maxLength: 30 }), async (steps) => {
        const path = join(await tempDir('journal'), 'journal');
        let table = createTable();
        let running = await start(table, path);
        const acknowledged: EncodedCommit[] = [];
        for (const action of [...steps, 'crash' as const]) {
          if (action === 'wait') await running.clock.advance(journalFlushDelayMs);
          else if (action === 'hold') table.hold();
          else if (action === 'release') table.release();
          else if (action === 'full') table.failWith(new LogUnavailable('no space left'));
          else if (action === 'space') table.failWith(undefined);
          else if (action === 'stop') {
            table.release();
            await running.store.close();
            table = createTable(await recovered(table, path));
            running = await start(table, path);
          } else if (action === 'crash') {
            // In-flight and queued table writes are lost.
            const left = await recovered(table, path);
            expect(digestsOf(left)).toEqual(digestsOf(bytesOf(acknowledged)));
            expect(numbersOf(left)).toEqual(acknowledged.map(({ recorded }) => recorded.commit));
            await running.journal.close();
            table = createTable(left);
            running = await start(table, path);
          } else {
            const group = commitsOf(acknowledged.length + 1, action);
            await running.store.write(group, undefined).then(
              (written) => {
                expect(written).toBe(true);
                acknowledged.push(...group);
              },
              (error: unknown) => expect(error).toBeInstanceOf(LogUnavailable),
            );
            expect(running.store.last()).toBe(acknowledged.length);
          }
          for (const { recorded, encoded } of acknowledged.slice(-6))
            expect(encoded.equals(running.store.commit(recorded.commit) ?? Buffer.alloc(0))).toBe(true);
        }
        await running.journal.close();
      }),
      { numRuns: 25 },
    );
  });

  it('flushes commits and stream heads together after a delay, and serves them from memory until then', async () => {
    const table = createTable();
    const { clock, store } = await start(table, join(await tempDir('journal'), 'journal'));
    const group = commitsOf(1, [10, 20]);
    await store.write(group.slice(0, 1), { heads: [[stream, group[0]!.head]], indexed: undefined });
    await store.write(group.slice(1), { heads: [[stream, group[1]!.head]], indexed: 2 });
    expect(table.commits).toEqual([]);
    expect([store.last(), store.indexed()]).toEqual([2, 2]);
    expect(store.head(stream)).toEqual(encodeHead(group[1]!.head));
    table.hold();
    await clock.advance(journalFlushDelayMs);
    expect([store.last(), store.indexed(), store.head(stream)]).toEqual([2, 2, encodeHead(group[1]!.head)]);
    expect(store.commit(2)).toEqual(group[1]!.encoded);
    table.release();
    await clock.advance(0);
    expect(table.commits).toEqual(bytesOf(group));
    expect([table.store.indexed(), table.store.head(stream)]).toEqual([2, encodeHead(group[1]!.head)]);
    expect([store.last(), store.indexed(), store.head(stream)]).toEqual([2, 2, encodeHead(group[1]!.head)]);
    await store.close();
  });

  it('flushes an in-flight append together with the area that contains it', async () => {
    const path = join(await tempDir('journal'), 'journal');
    const table = createTable();
    const clock = createManualClock();
    const journal = await openJournal(path, { logId, clock });
    let reached = Promise.resolve();
    const slow: Journal = { ...journal, append: async (commits) => void (await Promise.all([journal.append(commits), reached])) };
    const store = createJournaledStore(table.store, slow, { clock, logger: silentLogger });
    const all = commitsOf(1, [10, 10, 10, 10]);
    const write = (number: number) => store.write(all.slice(number - 1, number), undefined);
    await write(1);
    let arrive = () => {};
    reached = new Promise((resolve) => (arrive = resolve));
    const second = write(2);
    await clock.advance(journalFlushDelayMs);
    arrive();
    await second;
    // Write to the second area, and then reuse the first while the second is being flushed.
    await write(3);
    table.hold();
    await clock.advance(journalFlushDelayMs);
    await write(4);
    expect(digestsOf(await recovered(table, path))).toEqual(digestsOf(bytesOf(all)));
    table.release();
    await clock.advance(2 * journalFlushDelayMs);
    expect(table.commits).toHaveLength(4);
    await store.close();
  });

  it('fills both areas while the table is full, then rejects writes, and resumes when there is space', async () => {
    const table = createTable();
    const { clock, store } = await start(table, join(await tempDir('journal'), 'journal'));
    table.failWith(new LogUnavailable('no space left'));
    let count = 0;
    const write = () => store.write(commitsOf(count + 1, [100_000]), undefined);
    const fill = async () => {
      for (;;) if (await write()) count += 1;
    };
    await expect(fill()).rejects.toThrow('no space left');
    expect(count).toBeGreaterThan((2 * journalAreaBytes) / 110_000);
    expect(count).toBeLessThanOrEqual((2 * journalAreaBytes) / 100_000);
    await expect(write()).rejects.toThrow(LogUnavailable);
    expect([store.last(), table.commits]).toEqual([count, []]);
    table.failWith(undefined);
    expect(await write()).toBe(true);
    count += 1;
    await clock.advance(journalRetryMs);
    expect(table.commits).toHaveLength(count);
    // Closing must flush both areas too.
    table.failWith(new LogUnavailable('no space left'));
    const before = table.commits.length;
    await expect(fill()).rejects.toThrow('no space left');
    table.failWith(undefined);
    await store.close();
    expect(table.commits).toHaveLength(count);
    expect(count).toBeGreaterThan(before + journalAreaBytes / 100_000);
  });

  it('stops writing after a flush with an unknown outcome, and recovers everything on reopening', async () => {
    const path = join(await tempDir('journal'), 'journal');
    const table = createTable();
    const failing: LmdbStore = {
      ...table.store,
      write: async (...args) => {
        await table.store.write(...args);
        throw new AppendOutcomeUnknown('input/output error');
      },
    };
    const { clock, store } = await start({ ...table, store: failing }, path);
    await store.write(commitsOf(1, [10]), undefined);
    await clock.advance(journalFlushDelayMs);
    await expect(store.write(commitsOf(2, [10]), undefined)).rejects.toThrow(AppendOutcomeUnknown);
    await expect(store.flush()).rejects.toThrow(AppendOutcomeUnknown);
    await store.close();
    expect(await recovered(table, path)).toEqual(bytesOf(commitsOf(1, [10])));
  });

  it('retries a failed flush that wrote nothing', async () => {
    const table = createTable();
    const { clock, store } = await start(table, join(await tempDir('journal'), 'journal'));
    await store.write(commitsOf(1, [10]), undefined);
    table.failWith(new AppendOutcomeUnknown('input/output error'));
    await clock.advance(journalFlushDelayMs);
    expect(await store.write(commitsOf(2, [10]), undefined)).toBe(true);
    await expect(store.flush()).rejects.toThrow(LogUnavailable);
    table.failWith(undefined);
    await clock.advance(journalRetryMs + journalFlushDelayMs);
    expect(table.commits).toHaveLength(2);
    await store.close();
  });

  it('does not expose a commit that the journal failed to write', async () => {
    const failing: Journal = {
      fitsInArea: () => true,
      hasSpace: () => true,
      append: () => Promise.reject(new AppendOutcomeUnknown('input/output error')),
      clear: () => Promise.resolve(),
      switchArea: () => {},
      close: () => Promise.resolve(),
    };
    const store = createJournaledStore(createTable().store, failing, { clock: createManualClock(), logger: silentLogger });
    await expect(store.write(commitsOf(1, [10]), undefined)).rejects.toThrow(AppendOutcomeUnknown);
    expect(store.last()).toBe(0);
  });

  it('flushes all acknowledged commits while writes continue', async () => {
    const table = createTable();
    // Each table write waits for another commit to be acknowledged, so the journal is never empty.
    let onAcknowledged = () => {};
    const busy: LmdbStore = {
      ...table.store,
      write: async (...args) => {
        await new Promise<void>((resolve) => (onAcknowledged = resolve));
        return table.store.write(...args);
      },
    };
    let copied = 0;
    const { store } = await start({ ...table, store: busy }, join(await tempDir('journal'), 'journal'));
    await store.write(commitsOf(1, [10, 10]), undefined);
    const backup = store.flush().then(() => (copied = table.commits.length));
    for (let number = 3; copied === 0; number += 1) {
      await store.write(commitsOf(number, [10]), undefined);
      onAcknowledged();
      expect(number).toBeLessThan(50);
    }
    await backup;
    expect(copied).toBeGreaterThanOrEqual(2);
    const closed = store.close();
    await eventually(() => (onAcknowledged(), table.commits.length === store.last()), 'the journal is flushed');
    await closed;
  });

  it('flushes the journal on request and on close', async () => {
    const table = createTable();
    const { store } = await start(table, join(await tempDir('journal'), 'journal'));
    await store.write(commitsOf(1, [10]), undefined);
    await store.flush();
    expect(table.commits).toHaveLength(1);
    await store.write(commitsOf(2, [10, 10]), undefined);
    await store.close();
    expect(table.commits).toHaveLength(3);
  });
});

describe('a journal write interrupted by a power failure', () => {
  it('is atomic, whichever of its pages reached the disk', async () => {
    const page = frameAlignment;
    const path = join(await tempDir('journal'), 'journal');
    const group = fc.array(fc.integer({ min: 0, max: 9_000 }), { minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.property(fc.array(group, { minLength: 1, maxLength: 4 }), group, fc.iterator(fc.boolean()), async (before, last, pages) => {
        const journal = await openJournal(path, { logId, clock: createManualClock() });
        const append = (commits: readonly EncodedCommit[]) =>
          journal.append({ first: commits[0]!.recorded.commit, stored: bytesOf(commits) });
        const acknowledged: EncodedCommit[] = [];
        for (const sizes of before) {
          const commits = commitsOf(acknowledged.length + 1, sizes);
          await append(commits);
          acknowledged.push(...commits);
        }
        const then = await readFile(path);
        const commits = commitsOf(acknowledged.length + 1, last);
        await append(commits);
        const after = await readFile(path);
        await journal.close();
        let whole = true;
        for (let at = 0; at < after.length; at += page) {
          const [old, written] = [then.subarray(at, at + page), after.subarray(at, at + page)];
          if (old.equals(written) || pages.next().value) continue;
          old.copy(written);
          whole = false;
        }
        await writeFile(path, after);
        const found = await recovered(createTable(), path);
        expect(digestsOf(found)).toEqual(digestsOf(bytesOf(whole ? [...acknowledged, ...commits] : acknowledged)));
      }),
      { numRuns: 50 },
    );
  });
});

describe('an existing journal', () => {
  it('is fully allocated on opening, even if the file was sparse', async () => {
    const path = join(await tempDir('journal'), 'journal');
    await writeFile(path, '');
    await truncate(path, 2 * journalAreaBytes);
    expect((await stat(path)).blocks).toBe(0);
    await (await openJournal(path, { logId, clock: createManualClock() })).close();
    expect((await stat(path)).blocks * 512).toBeGreaterThanOrEqual(2 * journalAreaBytes);
  });

  const found = async (write: (journal: Journal) => Promise<void>): Promise<string> => {
    const path = join(await tempDir('journal'), 'journal');
    const journal = await openJournal(path, { logId, clock: createManualClock() });
    await write(journal);
    await journal.close();
    return path;
  };
  const append = (journal: Journal, commits: readonly EncodedCommit[]) =>
    journal.append({ first: commits[0]!.recorded.commit, stored: bytesOf(commits) });

  it('reports missing commits if the table ends before the journal begins', async () => {
    const path = await found((journal) => append(journal, commitsOf(4, [10])));
    const table = createTable(bytesOf(commitsOf(1, [10, 10])));
    await expect(recovered(table, path)).rejects.toThrow(LogCorrupt);
    await expect(recovered(table, path)).rejects.toThrow('continues with commit 4, but commit 3 is missing');
  });

  it('adds nothing to a table that already has its commits', async () => {
    const path = await found((journal) => append(journal, commitsOf(1, [10, 10])));
    const table = createTable(bytesOf(commitsOf(1, [10, 10, 10])));
    expect(await recovered(table, path)).toHaveLength(3);
  });

  it('is read again after a concurrent write, and reports a gap only if it persists', () => {
    const table = createTable(bytesOf(commitsOf(1, [10])));
    const [first, second] = commitsOf(2, [10, 10]).map(({ recorded, encoded }) => ({ first: recorded.commit, stored: [encoded] }));
    let reads = 0;
    const reading = createReadOnlyStore(table.store, () => ((reads += 1) % 3 === 0 ? [first!, second!] : [second!]));
    expect([reading.last(), reads]).toEqual([3, 6]);
    expect(() => createReadOnlyStore(table.store, () => [second!])).toThrow('commit 2 is missing');
  });

  it('is read from both areas, by recovery and by read-only stores', async () => {
    const path = await found(async (journal) => {
      await append(journal, commitsOf(1, [10]));
      journal.switchArea();
      await append(journal, commitsOf(2, [10, 10]));
    });
    const copy = `${path}.copy`;
    await copyFile(path, copy);
    const all = bytesOf(commitsOf(1, [10, 10, 10]));
    for (const flushed of [0, 1, 2, 3]) {
      const table = createTable(all.slice(0, flushed));
      expect(await recovered(table, copy)).toEqual(all);
      const reading = createReadOnlyStore(table.store, () => readJournal(copy, logId));
      expect(reading.last()).toBe(3);
      expect([1, 2, 3].map((number) => reading.commit(number))).toEqual(all);
    }
    expect(readJournal(join(path, '..', 'missing'), logId)).toEqual([]);
  });
});
