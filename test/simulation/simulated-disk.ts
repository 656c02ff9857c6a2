import assert from 'node:assert/strict';
import { AppendOutcomeUnknown, LogUnavailable } from '../../src/events/event-log.ts';
import { newLogId, newNamespace, type StreamName } from '../../src/events/ids.ts';
import type { EditionFiles } from '../../src/events/lmdb/editions/files.ts';
import type { LogStorage } from '../../src/events/lmdb/editions/writable-log.ts';
import { encodeHead } from '../../src/events/lmdb/format.ts';
import { decodeFrames, encodeFrame, frameAlignment } from '../../src/events/lmdb/journal/frames.ts';
import type { Journal } from '../../src/events/lmdb/journal/journal.ts';
import { recoverFrom } from '../../src/events/lmdb/journal/recovery.ts';
import type { LmdbStore } from '../../src/events/lmdb/store.ts';
import { eventTypes } from '../../src/network/events.ts';
import type { Clock } from '../../src/platform/clock.ts';
import type { Random } from '../../src/platform/random.ts';
import type { Faults } from './faulty-log.ts';

/** Deliberate bugs that the simulation must detect. */
export type DiskMutant = 'skips-the-directory-sync' | 'keeps-the-journal' | 'continues-after-a-failed-sync';

interface TableFile {
  readonly commits: Buffer[];
  readonly heads: Map<StreamName, Buffer>;
  indexed: number;
}

const areaBytes = 8 * frameAlignment;
const emptyFile = (): TableFile => ({ commits: [], heads: new Map(), indexed: 0 });

/** Simulates the files of the embedded log. Every operation takes time, so a crash can come just before or after it takes effect. */
export function createSimulatedDisk(random: Random, faults: Faults, mutant?: DiskMutant) {
  const descriptor = { id: newLogId(random), namespace: newNamespace(random) };
  const areas = [Buffer.alloc(areaBytes), Buffer.alloc(areaBytes)];
  const drafts = new Map<LmdbStore, TableFile>();
  /** The log's file according to the directory in memory, and according to the directory on disk. */
  let named = emptyFile();
  let durable = named;

  const happens = (chance: number) => faults.on && random.float() < chance;

  async function slowly(clock: Clock, change: () => unknown): Promise<void> {
    await clock.sleep(random.float() * 10);
    change();
    await clock.sleep(random.float() * 10);
  }

  function openTable(file: TableFile, clock: Clock): LmdbStore {
    let isOpen = true;
    const opened = () => (isOpen ? file : assert.fail('a closed table was used'));
    return {
      ...descriptor,
      descriptor,
      eventTypes,
      path: 'log.mdb',
      last: () => opened().commits.length,
      commit: (number) => opened().commits[number - 1],
      head: (stream) => opened().heads.get(stream),
      indexed: () => opened().indexed,
      async write(group, slice) {
        if (happens(0.03)) throw new LogUnavailable('simulated: no space left');
        if (group[0] && file.commits[group[0].recorded.commit - 1]) return false;
        await slowly(clock, () => {
          for (const { recorded, encoded } of group) opened().commits[recorded.commit - 1] = encoded;
          for (const [stream, head] of slice?.heads ?? []) opened().heads.set(stream, encodeHead(head));
          file.indexed = slice?.indexed ?? file.indexed;
        });
        return true;
      },
      writeDescriptor: () => assert.fail('not simulated'),
      close: async () => void (isOpen = false),
    };
  }

  function openJournal(clock: Clock): Journal {
    let [area, used] = [0, 0];
    return {
      fitsInArea: (bytes) => bytes <= areaBytes,
      hasSpace: (bytes) => used + bytes <= areaBytes,
      append(commits) {
        const [frame, target, at] = [encodeFrame(descriptor.id, commits), areas[area]!, used];
        used += frame.length;
        return slowly(clock, () => frame.copy(target, at));
      },
      switchArea: () => void ([area, used] = [1 - area, 0]),
      async clear() {
        used = 0;
        if (mutant !== 'keeps-the-journal') for (const bytes of areas) await slowly(clock, () => bytes.fill(0));
      },
      close: () => Promise.resolve(),
    };
  }

  function openFiles(clock: Clock): EditionFiles {
    const syncDirectory = () => slowly(clock, () => (durable = mutant === 'skips-the-directory-sync' ? durable : named));
    return {
      size: async () => 0,
      freeBytes: async () => (happens(0.01) ? 0 : Infinity),
      async createDraft() {
        const file = emptyFile();
        const draft = openTable(file, clock);
        await slowly(clock, () => drafts.set(draft, file));
        return draft;
      },
      async install(draft) {
        if (happens(0.1)) throw new Error('simulated: cannot rename');
        await slowly(clock, () => (named = drafts.get(draft)!));
        const Failure = mutant === 'continues-after-a-failed-sync' ? Error : AppendOutcomeUnknown;
        if (happens(0.1)) throw new Failure('simulated: cannot sync');
        await syncDirectory();
      },
      removeOthers: () => slowly(clock, () => drafts.clear()),
    };
  }

  return {
    /** Recovers after a power failure, which may have undone a rename that was not synced. */
    async open(clock: Clock): Promise<LogStorage> {
      named = durable = random.float() < 0.5 ? named : durable;
      drafts.clear();
      const [table, journal] = [openTable(named, clock), openJournal(clock)];
      const frames = areas.map((area) => decodeFrames(descriptor.id, area));
      await recoverFrom(frames, table);
      await journal.clear();
      return { table, journal, files: openFiles(clock) };
    },
    contents: (): Buffer => Buffer.concat([...areas, ...[named, ...drafts.values()].flatMap(({ commits }) => commits)]),
  };
}
