import { mkdtemp, open, readdir, rename, rm, stat, type FileHandle } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { freeBytes } from '../../../platform/disk/disk-space.ts';
import { exists } from '../../../platform/disk/exists.ts';
import { syncPath } from '../../../platform/disk/sync-path.ts';
import { AppendOutcomeUnknown } from '../../event-log.ts';
import type { LogDescriptor } from '../../log-descriptor.ts';
import { lockFileOf } from '../environment.ts';
import { openLmdbStore, type LmdbStore, type LmdbStoreOptions } from '../store.ts';

// A draft is an LMDB file in a subfolder of the log, and is activated by renaming it over the log's file. That name therefore refers to a
// complete log at all times.
//
// LMDB trusts a lock table for as long as any process has it open, and a writer with the lock table of another file would corrupt its own.
// Two files cannot be renamed atomically, so the log has no lock table while its file is replaced:
//
//   1. log.mdb-lock        → log.mdb-lock.former
//   2. draft/log.mdb       → log.mdb               the commit point
//   3. draft/log.mdb-lock  → log.mdb-lock
//   4. sync the directory, before anything is appended to the new edition

export interface EditionFiles {
  /** The size of the current edition in bytes. */
  size(): Promise<number>;
  freeBytes(): Promise<number>;
  createDraft(): Promise<LmdbStore>;
  /**
   * Durably makes the draft the log's file. Both stores stay open.
   * @throws {AppendOutcomeUnknown} if the log must be reopened. After any other error, nothing has changed.
   */
  install(draft: LmdbStore): Promise<void>;
  /** Deletes all drafts and the remains of the former edition. Close their stores first. */
  removeOthers(): Promise<void>;
}

type Location = Pick<LmdbStoreOptions, 'directory' | 'path'>;

const draftPrefix = 'draft-';
const formerLockOf = (path: string) => `${lockFileOf(path)}.former`;

export function createEditionFiles(options: LmdbStoreOptions, descriptor: LogDescriptor): EditionFiles {
  const { directory, path } = options;
  /** The last `close` of a deleted file frees its blocks, which is slow. This handle moves that work from LMDB to the thread pool. */
  let former: FileHandle | undefined;
  return {
    size: async () => (await stat(path)).size,
    freeBytes: () => freeBytes(directory),
    async createDraft() {
      const folder = await mkdtemp(join(directory, draftPrefix));
      return openLmdbStore({ ...options, path: join(folder, basename(path)), describeNew: () => descriptor });
    },
    async install(draft) {
      former = await open(path, 'r');
      await replaceFile(path, draft.path);
    },
    async removeOthers() {
      await former?.close();
      former = undefined;
      await removeDrafts(directory);
      await syncPath(directory);
    },
  };
}

async function replaceFile(path: string, draft: string): Promise<void> {
  const stopLog = (cause: unknown): never => {
    throw new AppendOutcomeUnknown(`the switch of ${path} was interrupted (${(cause as Error).message}): restart the process`, { cause });
  };
  await rename(lockFileOf(path), formerLockOf(path));
  try {
    await rename(draft, path);
  } catch (error) {
    // After an I/O error, the rename may have taken effect.
    if ((error as NodeJS.ErrnoException).code === 'EIO') stopLog(error);
    await rename(formerLockOf(path), lockFileOf(path)).catch(stopLog);
    throw error;
  }
  await rename(lockFileOf(draft), lockFileOf(path)).catch(stopLog);
  await syncPath(dirname(path)).catch(stopLog);
  // If this fails, the next start removes the file.
  await rm(formerLockOf(path)).catch(() => undefined);
}

/** Removes what an interrupted erasure left behind. Call this before opening the log for writing. */
export async function cleanUpAfterCrash({ directory, path }: Location): Promise<void> {
  if (await exists(formerLockOf(path))) {
    // A reader that started after step 1 may have created a lock table for the former edition.
    await rm(lockFileOf(path), { force: true });
    await rm(formerLockOf(path));
  }
  await removeDrafts(directory);
}

async function removeDrafts(directory: string): Promise<void> {
  for (const name of await readdir(directory)) {
    if (name.startsWith(draftPrefix)) await rm(join(directory, name), { recursive: true, force: true });
  }
}
