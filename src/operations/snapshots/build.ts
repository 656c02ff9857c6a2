import { tmpdir } from 'node:os';
import { applyRecorded, emptyCachedStream, versionOf } from '../../actors/runtime/cached-stream.ts';
import { describeFormat, encodeSnapshot } from '../../actors/runtime/snapshot-format.ts';
import { concurrentSavesMax } from '../../actors/runtime/snapshot-writer.ts';
import type { SnapshotStore } from '../../actors/snapshots/snapshots.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import { streamOwner, userStreamOf, type StreamName, type UserId } from '../../events/ids.ts';
import type { Node } from '../../node/node.ts';
import { createPauser } from '../../platform/throttle.ts';
import type { OperationContext } from '../runtime/context.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import { createSorter, type Sorter } from '../sort/sorter.ts';
import { createSpill } from '../sort/spill.ts';

// An erasure, a restore, a move and an upgrade all leave the actors without usable snapshots, and each user's next write would then read
// their whole stream. Reading the log once in order, and sorting it by user on disk, costs a small fraction of that.

export type BuildPorts = Pick<Node, 'log' | 'decider' | 'openSnapshots' | 'throttle' | 'clock'> & {
  readonly directory: Pick<Node['directory'], 'path'>;
};

/** The store's entry that says for which log and format it has all snapshots. It disappears together with them. */
const completion = 'complete' as StreamName;
const describeBuild = ({ log, decider }: BuildPorts): Buffer => Buffer.from(`${log.id} ${describeFormat(decider)}`);

export async function hasAllSnapshots(ports: BuildPorts): Promise<boolean> {
  const store = await ports.openSnapshots();
  return describeBuild(ports).equals((await store.load(completion)) ?? new Uint8Array());
}

/** Saves a snapshot of every user whose stream is long enough, and returns their number. */
export async function buildSnapshots(ports: BuildPorts, operation: OperationContext): Promise<number> {
  const store = await ports.openSnapshots();
  // Note the epoch before reading any content, so that the store refuses what an erasure has outdated meanwhile.
  const { epoch } = store;
  const spill = createSpill([tmpdir(), ports.directory.path], () => {
    throw new Error('neither the temporary directory nor the data directory has space for a sorted copy of the log');
  });
  try {
    const pauseIfDue = createPauser(ports.throttle, ports.clock);
    const sorter = createSorter<RecordedCommit>({ ...operation, spill, pauseIfDue });
    const last = (await ports.log.tail())?.position.commit ?? 0;
    for await (const batch of readCommits(ports.log, 'start', last, operation.signal)) {
      for (const commit of batch) {
        const userId = streamOwner(commit.stream);
        if (userId !== undefined) sorter.add(userId, commit.commit, commit);
      }
      operation.report({ phase: 'reading the log for actor snapshots', done: batch.at(-1)!.commit, total: last, unit: 'commits' });
      await pauseIfDue();
    }
    const saved = await saveAll(ports, sorter, store, epoch, operation.signal);
    await store.save(completion, last, describeBuild(ports), epoch);
    return saved;
  } finally {
    spill.close();
  }
}

async function saveAll(
  { log, decider }: BuildPorts,
  sorter: Sorter<RecordedCommit>,
  store: SnapshotStore,
  epoch: string,
  signal: AbortSignal,
): Promise<number> {
  const ready: { readonly stream: StreamName; readonly version: number; readonly bytes: Uint8Array }[] = [];
  let saved = 0;

  async function flush(): Promise<void> {
    signal.throwIfAborted();
    if (store.epoch !== epoch) throw new Error('another erasure has deleted the snapshots');
    saved += ready.length;
    await Promise.all(ready.splice(0).map(({ stream, version, bytes }) => store.save(stream, version, bytes, epoch)));
  }

  await sorter.drain('saving actor snapshots', (userId) => {
    const cached = emptyCachedStream(userId as UserId, decider);
    return {
      take: (commit) => applyRecorded(cached, commit, log, decider),
      async end() {
        const version = versionOf(cached.head);
        if (version + 1 < store.eventsMin) return;
        ready.push({ stream: userStreamOf(cached.state.userId), version, bytes: encodeSnapshot(cached, decider) });
        if (ready.length >= concurrentSavesMax) await flush();
      },
    };
  });
  await flush();
  return saved;
}
