import { lstat, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openDataDirectory } from './data-directory.ts';
import type { DataDirectory } from './data-directory.ts';
import { holderOf } from './directory-lock.ts';

const prefix = 'starling-node-';

/**
 * For a node that keeps nothing: several of them can run on one machine, and each removes its directory at the end.
 * This also removes the directories of nodes that were killed.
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

async function removeOrphans(parent: string): Promise<void> {
  for (const name of await readdir(parent)) {
    const path = join(parent, name);
    if (name.startsWith(prefix) && (await isOrphan(path).catch(() => false))) await rm(path, { recursive: true, force: true });
  }
}

/** Without a version file another node may be making it right now. */
async function isOrphan(path: string): Promise<boolean> {
  const found = await lstat(path);
  if (!found.isDirectory() || found.uid !== process.getuid?.()) return false;
  await lstat(join(path, 'version'));
  return (await holderOf(path)) === undefined;
}
