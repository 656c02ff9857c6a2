import { open } from 'node:fs/promises';

/** Waits until a file, or the list of names in a directory, is on disk. Syncing a file does not sync its name. */
export async function syncPath(path: string): Promise<void> {
  const handle = await open(path, 'r');
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
