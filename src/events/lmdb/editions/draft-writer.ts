import assert from 'node:assert/strict';
import { takeBatch } from '../../batches.ts';
import { assertReplaces } from '../../editions.ts';
import type { RecordedCommit } from '../../event-log.ts';
import { encodedCommit } from '../format.ts';
import { readStored } from '../read-stored.ts';
import type { CommitStore } from '../store.ts';
import { loadStreamHeads, numbers, readEach } from '../stored-log.ts';

/** Fills a draft. Every write is synced, so the switch has no backlog of dirty pages to wait for. */
export interface DraftWriter {
  /** The number of commits that the draft lacks. */
  lag(): number;
  append(commits: readonly RecordedCommit[]): Promise<void>;
  /** Copies up to this many of the missing commits unchanged, and completes the index. */
  catchUp(commitsMax: number): Promise<void>;
}

/** `beforeWrite` receives the size of each write, and throws to prevent it. */
export function createDraftWriter(live: CommitStore, draft: CommitStore, beforeWrite: (bytes: number) => Promise<void>): DraftWriter {
  let last = 0;
  let heads = loadStreamHeads(draft, last);

  async function write(commits: readonly RecordedCommit[]): Promise<void> {
    const group = commits.map((commit) => encodedCommit(draft.id, commit, draft.eventTypes));
    await beforeWrite(group.reduce((sum, { bytes }) => sum + bytes, 0));
    const slice = heads.slice(group.length);
    const isWritten = await draft.write(group, slice);
    assert(isWritten, `${draft.path} has a second writer`);
    if (slice) heads.markWritten(slice);
    for (const { recorded, head } of group) heads.record(recorded.stream, head);
    last += group.length;
  }

  return {
    lag: () => live.last() - last,
    async append(commits) {
      for (const [index, commit] of commits.entries()) {
        const next = last + 1 + index;
        assertReplaces(commit, next <= live.last() ? readStored(live, next).recorded : undefined);
      }
      if (commits.length > 0) await write(commits);
    },
    async catchUp(commitsMax) {
      const end = Math.min(live.last(), last + commitsMax);
      while (last < end) await write(takeBatch(readEach(live, numbers(last + 1, end))));
      await beforeWrite(0);
      // With a separate transaction, both of LMDB's meta pages include every commit. A reader that starts during the switch may use either.
      const rest = heads.remaining();
      if (rest) await draft.write([], rest);
      heads = loadStreamHeads(draft, last);
    },
  };
}
