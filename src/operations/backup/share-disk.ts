import { open } from 'node:fs/promises';
import type { Clock } from '../../platform/clock.ts';

// The log may be on the same disk as a backup, and each command waits for a sync of it. So the disk gets large files in small parts.

const syncEveryMs = 20;
const shrinkBytes = 8 * 2 ** 20;

/** Syncs a file again and again while it is being written. Commands would wait behind one sync of the whole. */
export async function syncAlong(writing: Promise<void>, sync: () => Promise<void>, clock: Clock): Promise<void> {
  const written = new AbortController();
  const syncing = async () => {
    while (!written.signal.aborted) {
      await clock.sleep(syncEveryMs, written.signal);
      await sync().catch((cause: NodeJS.ErrnoException) => {
        // The file may not be there yet. But the system tells of a failed write only once.
        if (cause.code !== 'ENOENT') throw cause;
      });
    }
  };
  for (const end of await Promise.allSettled([writing.finally(() => written.abort()), syncing()]))
    if (end.status === 'rejected') throw end.reason;
}

/** Empties a file before it is removed. While ext4 frees a gigabyte at once, other syncs stand still for half a second. */
export async function emptyInSteps(path: string, clock: Pick<Clock, 'sleep'>, signal: AbortSignal): Promise<void> {
  const file = await open(path, 'r+');
  try {
    for (let { size } = await file.stat(); size > 0 && !signal.aborted;) {
      size = Math.max(0, size - shrinkBytes);
      await file.truncate(size);
      await file.sync();
      await clock.sleep(syncEveryMs, signal);
    }
  } finally {
    await file.close();
  }
}
