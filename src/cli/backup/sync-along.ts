import type { Clock } from '../../clock.ts';

const syncEveryMs = 20;

/** Syncs a file again and again while it is being written. Commands would wait behind one sync of the whole, since the log needs the disk too. */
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
