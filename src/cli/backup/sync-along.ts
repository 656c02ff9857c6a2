import type { Clock } from '../../clock.ts';
import { syncPath } from '../../disk/sync-path.ts';

const syncEveryMs = 20;

/** Syncs a file again and again while it is being written. Commands would wait behind one sync of the whole, since the log needs the disk too. */
export async function syncAlong(path: string, writing: Promise<void>, clock: Clock): Promise<void> {
  const written = new AbortController();
  const syncing = async () => {
    while (!written.signal.aborted) {
      await clock.sleep(syncEveryMs, written.signal);
      await syncPath(path).catch((cause: NodeJS.ErrnoException) => {
        // The system tells of a failed write only once.
        if (cause.code !== 'ENOENT') throw cause;
      });
    }
  };
  for (const end of await Promise.allSettled([writing.finally(() => written.abort()), syncing()]))
    if (end.status === 'rejected') throw end.reason;
}
