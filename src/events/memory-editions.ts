import type { SizedCommit } from './batches.ts';
import { assertReplaces, type DraftEdition, type LogEditions } from './editions.ts';
import { LogUnavailable, type EventLog, type RecordedCommit } from './event-log.ts';

interface MemoryStorage {
  readonly commits: readonly SizedCommit[];
  /** Creates an empty log with the same identity. */
  createEmpty(): EventLog;
  /** Replaces the commits that have the same numbers. */
  replace(commits: readonly RecordedCommit[]): void;
  pauseAppends(work: () => Promise<void>): Promise<void>;
  assertOpen(): void;
}

/** Implements editions for the in-memory log. */
export function createMemoryEditions(storage: MemoryStorage): LogEditions {
  let draft: DraftEdition | undefined;
  return {
    size: async () => storage.commits.reduce((sum, { bytes }) => sum + bytes, 0),
    obstacle: async () => undefined,
    async begin() {
      storage.assertOpen();
      void draft?.discard();
      return (draft = createDraft(storage));
    },
    removeOthers: async () => draft?.discard(),
  };
}

function createDraft(storage: MemoryStorage): DraftEdition {
  const { editions: _editions, appendAll: _appendAll, ...copy } = storage.createEmpty();
  const copied: RecordedCommit[] = [];
  let isClosed = false;

  function assertOpen(): void {
    storage.assertOpen();
    if (isClosed) throw new LogUnavailable('the draft of the event log is closed');
  }

  function discard(): Promise<void> {
    isClosed = true;
    return copy.close();
  }

  return {
    log: { ...copy, append: () => Promise.reject(new LogUnavailable('the log was opened read-only')) },
    async append(commits) {
      assertOpen();
      for (const commit of commits) {
        assertReplaces(commit, storage.commits[copied.length]?.recorded);
        const { position } = await copy.append(commit.stream, await copy.head(commit.stream), commit);
        copied.push((await copy.commitAt(position))!);
      }
    },
    async activate(confirm) {
      assertOpen();
      if (confirm) await storage.pauseAppends(confirm);
      assertOpen();
      storage.replace(copied);
      await discard();
      return { pausedMs: 0 };
    },
    discard,
  };
}
