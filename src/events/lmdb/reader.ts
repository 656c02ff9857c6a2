import { statSync } from 'node:fs';
import { LogCorrupt, LogUnavailable } from '../event-log.ts';
import type { EventTypes } from '../event-types.ts';
import type { StreamName } from '../ids.ts';
import { parseDescriptor, type LogDescriptor } from '../log-descriptor.ts';
import { decodeAbout } from './about.ts';
import { assertNotTruncated, assertPagesAllocated, checkWritePath } from './check-file.ts';
import { damaged, withRemedy } from './damage.ts';
import { findHead } from './find-head.ts';
import { commitKey } from './format.ts';
import { assertReadable, emptyCheckpoint, type IndexCheckpoint } from './index-checkpoint.ts';
import { lastCommitOf, LogFile } from './pages/log-file.ts';
import type { Snapshot } from './pages/snapshot.ts';

interface ReaderOptions {
  readonly path: string;
  readonly eventTypes: EventTypes;
}

export type TableReader = ReturnType<typeof createReader>;

/**
 * Opens a file that another process may be writing.
 * @throws {LogUnavailable}
 * @throws {LogCorrupt}
 */
export function openForReading(options: ReaderOptions): TableReader {
  const { path } = options;
  if (statSync(path).size === 0) throw new LogUnavailable(`${path} is empty: no event log has been created there`);
  const file = new LogFile(path);
  try {
    withRemedy(path, () => assertNotTruncated(file.fd));
    const reader = createReader(file, options);
    return {
      ...reader,
      last() {
        const last = reader.last();
        file.sync();
        return last;
      },
    };
  } catch (error) {
    file.close();
    throw error;
  }
}

/** Returns an `LmdbStore` that rejects writes. */
export function createReader(file: LogFile, { path, eventTypes }: ReaderOptions) {
  const readLatest = <T>(read: (snapshot: Snapshot) => T) => withRemedy(path, () => (file.refresh(), file.read(read)));
  const { descriptor } = readLatest((snapshot) => readDescriptor(snapshot, path));
  const checkpoint = () => readLatest(readCheckpoint);
  assertReadable(checkpoint(), path, eventTypes);
  const refuse = () => Promise.reject(new LogUnavailable('the log was opened read-only'));
  return {
    id: descriptor.id,
    namespace: descriptor.namespace,
    eventTypes,
    descriptor,
    path,
    checkpoint,
    last: () => readLatest(lastCommitOf),
    indexed: () => checkpoint().indexed,
    commit(commit: number) {
      try {
        return file.read((snapshot) => snapshot.get(snapshot.tables.commits, commitKey(commit)));
      } catch (cause) {
        throw cause instanceof LogCorrupt ? damaged(path, `commit ${commit}: ${cause.message}`, { commit }) : cause;
      }
    },
    head(stream: StreamName) {
      try {
        return file.read((snapshot) => findHead(snapshot, stream));
      } catch (cause) {
        throw cause instanceof LogCorrupt ? damaged(path, `the index of streams: ${cause.message}`, { kind: 'index' }) : cause;
      }
    },
    write: refuse,
    writeDescriptor: refuse,
    close: async () => file.close(),
  };
}

/**
 * Checks everything except the commits and the entries of the index.
 * @throws {LogCorrupt}
 */
export function checkStructure(path: string): void {
  const file = new LogFile(path);
  try {
    withRemedy(path, () => {
      assertNotTruncated(file.fd);
      file.read((snapshot) => (checkWritePath(snapshot), assertPagesAllocated(snapshot)));
    });
  } finally {
    file.close();
  }
}

/** @throws {LogCorrupt} */
export function readDescriptor(snapshot: Snapshot, path: string): { descriptor: LogDescriptor; hasChecksum: boolean } {
  const stored = readAbout(snapshot, 'log');
  return { descriptor: parseDescriptor(stored?.value, path), hasChecksum: stored?.hasChecksum ?? false };
}

function readCheckpoint(snapshot: Snapshot): IndexCheckpoint {
  return (readAbout(snapshot, 'index')?.value as IndexCheckpoint | undefined) ?? emptyCheckpoint;
}

function readAbout(snapshot: Snapshot, key: string) {
  const bytes = snapshot.get(snapshot.tables.about, Buffer.from(key));
  return bytes && decodeAbout(bytes);
}
