import { readdir, stat, statfs } from 'node:fs/promises';
import { join } from 'node:path';

/** Returns the space available to this user on the folder's file system. */
export async function freeBytes(folder: string): Promise<number> {
  return (await diskUsage(folder)).freeBytes;
}

/** As in `df`, the blocks that are reserved for root count as neither used nor free. */
export async function diskUsage(folder: string): Promise<{ readonly usedBytes: number; readonly freeBytes: number }> {
  const { blocks, bfree, bavail, bsize } = await statfs(folder);
  return { usedBytes: (blocks - bfree) * bsize, freeBytes: bavail * bsize };
}

/** Returns the total size of the files in a folder, recursively. Files that are deleted during the scan are ignored. */
export async function folderBytes(folder: string): Promise<number> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  const sizes = entries
    .filter((entry) => entry.isFile())
    .map((entry) =>
      stat(join(entry.parentPath, entry.name)).then(
        ({ size }) => size,
        () => 0,
      ),
    );
  return (await Promise.all(sizes)).reduce((sum, size) => sum + size, 0);
}
