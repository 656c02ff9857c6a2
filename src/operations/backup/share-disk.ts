import { open } from 'node:fs/promises';
import type { Clock } from '../../platform/clock.ts';

// A backup may share a disk with the log, and every command waits for an fsync on that disk. Large files are therefore synced and deleted
// in small steps.

const syncIntervalMs = 20;
const shrinkBytes = 8 * 2 ** 20;

/** Syncs a file periodically while it is being written. One large fsync at the end would block commands. */
export async function syncWhileWriting(writing: Promise<void>, sync: () => Promise<void>, clock: Clock): Promise<void> {
  const written = new AbortController();
  const syncing = async () => {
    while (!written.signal.aborted) {
      await clock.sleep(syncIntervalMs, written.signal);
      await sync().catch((cause: NodeJS.ErrnoException) => {
        // The file may not exist yet. Other errors must propagate, because the kernel reports a failed write only once.
        if (cause.code !== 'ENOENT') throw cause;
      });
    }
  };
  for (const result of await Promise.allSettled([writing.finally(() => written.abort()), syncing()]))
    if (result.status === 'rejected') throw result.reason;
}

/** Truncates a file gradually before it is removed. Freeing a gigabyte at once on ext4 blocks other syncs for half a second. */
export async function truncateGradually(path: string, clock: Pick<Clock, 'sleep'>, signal: AbortSignal): Promise<void> {
  const file = await open(path, 'r+');
  try {
    for (let { size } = await file.stat(); size > 0 && !signal.aborted;) {
      size = Math.max(0, size - shrinkBytes);
      await file.truncate(size);
      await file.sync();
      await clock.sleep(syncIntervalMs, signal);
    }
  } finally {
    await file.close();
  }
}
