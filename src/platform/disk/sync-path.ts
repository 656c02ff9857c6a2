import { open } from 'node:fs/promises';

/** Flushes a file or directory to disk. Syncing a file does not sync its directory entry. */
export async function syncPath(path: string): Promise<void> {
  const handle = await open(path, 'r');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
