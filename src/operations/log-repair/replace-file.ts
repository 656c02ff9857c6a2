import { chown, mkdir, rename, rm, stat } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { limits } from '../../config/limits.ts';
import { LogCorrupt, type EventLog, type RecordedCommit } from '../../events/event-log.ts';
import { lockFileOf } from '../../events/lmdb/environment.ts';
import { encodeStored } from '../../events/lmdb/format.ts';
import { createStoredImport } from '../../events/lmdb/import.ts';
import { journalFileName, logFileName, openLmdbLog } from '../../events/lmdb/log.ts';
import { openLmdbStore } from '../../events/lmdb/store.ts';
import type { LogDescriptor } from '../../events/log-descriptor.ts';
import { eventTypes } from '../../network/events.ts';
import { freeBytes } from '../../platform/disk/disk-space.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { megabytes } from '../../text/megabytes.ts';
import { readCommits } from '../log-copy/read-commits.ts';
import type { RecoveryContext } from '../recover/context.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { asLog, type Commits } from './commits.ts';

type Context = Pick<RecoveryContext, 'ports' | 'operation'>;

/** Inside the log's folder. Every start deletes the folders of drafts, so what a killed repair leaves cannot outlive an erasure. */
export const scratchFolder = 'draft-repair';

/** Each group costs one disk sync. */
const commitsPerWriteMin = 8_192;

/** Root gives the folder to the owner of its parent, and the log's files follow their folder. */
export async function createFolder(path: string): Promise<string> {
  if ((await mkdir(path, { recursive: true, mode: 0o700 })) === undefined) return path;
  const { uid, gid } = await stat(dirname(path));
  // Root cannot change owners in every container, nor on every file system.
  if (process.geteuid?.() === 0) await chown(path, uid, gid).catch(() => undefined);
  return path;
}

/** @throws {OperationFailed} unless another copy of the log fits into its folder. */
export async function requireSpaceForCopy(folder: string): Promise<void> {
  const { size } = await stat(join(folder, logFileName)).catch(() => ({ size: 0 }));
  const [free, needed] = [await freeBytes(folder), size + limits.draftFreeBytesMin];
  if (free >= needed) return;
  const amounts = `${megabytes(free)} is free, but ${megabytes(needed)} is needed`;
  throw new OperationFailed(
    'DISK_FULL',
    `another copy of the event log does not fit in ${folder} (${amounts}): free some space and try again`,
  );
}

/**
 * Writes a log with a new index into an empty folder, and reads it back.
 * @throws {LogCorrupt} if a stream's chain is broken, or the copy differs.
 */
export async function writeVerified(commits: Commits, descriptor: LogDescriptor, directory: string, context: Context): Promise<void> {
  const { ports, operation } = context;
  const source = asLog(commits, descriptor);
  const describeNew = () => ({ ...descriptor, copyOf: descriptor.id });
  const store = await openLmdbStore({ directory, path: join(directory, logFileName), eventTypes, ...ports, describeNew });
  try {
    const copy = createStoredImport(store, source);
    const group: RecordedCommit[] = [];
    for await (const batch of readCommits(source, 'start', commits.last, operation.signal)) {
      if (group.push(...batch) < commitsPerWriteMin && batch.at(-1)!.commit < commits.last) continue;
      await copy.append(group.splice(0));
      operation.report({ phase: 'writing the repaired log', done: copy.count(), total: commits.last, unit: 'commits' });
    }
    await copy.finish();
    await store.writeDescriptor(descriptor);
  } finally {
    await store.close();
  }
  const written = await openLmdbLog({ eventTypes, directory, readOnly: true, ...ports });
  await assertEqual(written, commits, context).finally(() => written.close());
}

async function assertEqual(written: EventLog, commits: Commits, { operation }: Context): Promise<void> {
  const difference = (number: number) => new LogCorrupt(`the repaired log was not stored correctly at commit ${number}: check the disk`);
  if (((await written.tail())?.position.commit ?? 0) !== commits.last) throw difference(commits.last);
  for await (const batch of readCommits(written, 'start', commits.last, operation.signal)) {
    for (const commit of batch) {
      const head = await written.head(commit.stream);
      const isEqual = encodeStored(commit, eventTypes).equals(encodeStored(commits.at(commit.commit)!, eventTypes));
      if (!isEqual || head === 'no-stream' || head.position.commit < commit.commit) throw difference(commit.commit);
    }
    operation.report({ phase: 'verifying the repaired log', done: batch.at(-1)!.commit, total: commits.last, unit: 'commits' });
  }
}

/** The rename is the commit point. The journal goes last, because it may hold the only other copy of the newest commits. */
export async function replaceLogFile(folder: string, repairedFolder: string): Promise<void> {
  const path = join(folder, logFileName);
  await rm(lockFileOf(path), { force: true });
  await rename(join(repairedFolder, logFileName), path);
  await syncPath(folder);
  await rm(join(folder, journalFileName), { force: true });
  await syncPath(folder);
}
