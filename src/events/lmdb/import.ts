import { toRecordedCommit } from '../codec.ts';
import { assertCopyOf, assertVersionFollows, type SourceLog, type LogImport } from '../copy/log-import.ts';
import { LogCorrupt, LogUnavailable, type RecordedCommit, type StreamHead } from '../event-log.ts';
import type { LogDescriptor } from '../log-descriptor.ts';
import type { CommitStore } from './store.ts';
import { encodedCommit, type EncodedCommit } from './format.ts';
import { readStored } from './read-stored.ts';
import { loadStreamHeads } from './stored-log.ts';

export interface ImportStore extends CommitStore {
  readonly descriptor: LogDescriptor;
  writeDescriptor(descriptor: LogDescriptor): Promise<void>;
}

/**
 * Each `append` is one transaction with one sync.
 * @throws {LogUnavailable} if the store contains a different log.
 */
export function createStoredImport(store: ImportStore, source: SourceLog): LogImport {
  const { id, descriptor, eventTypes } = store;
  assertCopyOf(source, descriptor, source.dense, store.path);
  let last = store.last();
  const heads = loadStreamHeads(store, last);

  function next(commit: RecordedCommit): EncodedCommit {
    const before = heads.get(commit.stream);
    assertVersionFollows(commit, before);
    if (source.dense) assertSamePosition(commit, last + 1, before);
    last += 1;
    const encoded = encodedCommit(
      id,
      source.dense ? commit : toRecordedCommit(last, commit.stream, before, commit, eventTypes),
      eventTypes,
    );
    heads.record(commit.stream, encoded.head);
    return encoded;
  }

  return {
    id,
    keepsPositions: source.dense,
    count: () => last,
    last: async () => (last === 0 ? undefined : readStored(store, last).recorded),
    async *read() {
      for (let commit = 1; commit <= last; commit++) yield readStored(store, commit).recorded;
    },
    begin: () => store.writeDescriptor({ ...descriptor, copyOf: source.id, copyUnfinished: true }),
    async append(commits) {
      const group = commits.map(next);
      const slice = heads.slice(group.length);
      if (!(await store.write(group, slice)))
        throw new LogUnavailable(`another process is writing to ${store.path}: only one writer is allowed`);
      if (slice) heads.markWritten(slice);
    },
    async finish() {
      const rest = heads.remaining();
      if (rest) await store.write([], rest);
      await store.writeDescriptor({ id, namespace: descriptor.namespace, copyOf: source.id });
    },
    close: () => store.close(),
  };
}

/**
 * Checks that a commit has the same number and predecessor in the copy as in the source.
 * @throws {LogCorrupt}
 */
function assertSamePosition({ commit, stream, predecessor }: RecordedCommit, next: number, before: StreamHead | undefined): void {
  if (commit !== next) throw new LogCorrupt(`commit ${next} is missing from the log: found commit ${commit} instead`);
  const expected = before?.position.commit ?? null;
  if (predecessor === expected) return;
  throw new LogCorrupt(
    `${stream}: the chain is broken at commit ${commit}: it follows commit ${predecessor}, but the stream's previous commit is ${expected}`,
  );
}
