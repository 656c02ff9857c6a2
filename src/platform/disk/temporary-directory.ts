import { lstat, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openDataDirectory, type DataDirectory } from './data-directory.ts';
import { findLockHolder } from './directory-lock.ts';
import { exists } from './exists.ts';

const prefix = 'starling-node-';

/**
 * Opens a temporary data directory for a stateless node, so that several such nodes can run on one machine. Releasing it deletes it.
 * Also removes the directories left behind by nodes that were killed.
 */
export async function openTemporaryDirectory(parent = tmpdir()): Promise<DataDirectory> {
  await removeOrphans(parent);
  const path = await mkdtemp(join(parent, prefix));
  const directory = await openDataDirectory(path);
  return {
    ...directory,
    async release() {
      await directory.release();
      await rm(path, { recursive: true, force: true });
    },
  };
}

/** Removes the temporary directories of killed processes. */
export async function removeOrphans(parent = tmpdir()): Promise<void> {
  // Nothing was left in a folder that does not exist.
  for (const name of (await exists(parent)) ? await readdir(parent) : []) {
    const path = join(parent, name);
    if (name.startsWith(prefix) && (await isOrphan(path).catch(() => false))) await rm(path, { recursive: true, force: true });
  }
}

/** Throws if there is no version file, because another node may still be initializing the directory. */
async function isOrphan(path: string): Promise<boolean> {
  const found = await lstat(path);
  if (!found.isDirectory() || found.uid !== process.getuid?.()) return false;
  await lstat(join(path, 'version'));
  return (await findLockHolder(path)) === undefined;
}
