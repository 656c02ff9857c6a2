import { ScrubBlocked, type ScrubPorts } from './waiting.ts';

/**
 * Removes everything that has been written to the write-ahead log so far. It needs a superuser.
 *
 * A checkpoint does not delete old segments: it renames them for reuse, with their contents. Switching to the next segment fills the rest
 * of the current one with zeros, so this function switches through all of them. `wal_recycle = off` would not clean the segments that
 * already await reuse, and would slow down commits on sites that never erase.
 * @throws {ScrubBlocked}
 */
export async function overwriteWal({ database, signal, pauseIfDue }: ScrubPorts): Promise<void> {
  async function finishSegment(): Promise<string> {
    // A switch does nothing in an empty segment, so commit a transaction first.
    await database.query({ text: 'select pg_current_xact_id()' });
    return (await database.query<{ name: string }>({ text: 'select pg_walfile_name(pg_switch_wal() - 1) as name' }))[0]!.name;
  }

  const lastWritten = await finishSegment();
  await database.query({ text: 'checkpoint' });
  const [segments] = await database.query<{ first: string; last: string }>({
    text: `select min(name) as first, max(name) as last from pg_ls_waldir() where name ~ '^[0-9A-F]{24}$'`,
  });
  if (segments!.first <= lastWritten)
    throw new ScrubBlocked(
      `PostgreSQL retains the WAL segment ${segments!.first}: remove wal_keep_size from its configuration, and run the erasure again`,
    );
  while ((await finishSegment()) < segments!.last) {
    signal.throwIfAborted();
    await pauseIfDue();
  }
  // Otherwise the server would have to create new segments until its next checkpoint.
  await database.query({ text: 'checkpoint' });
}
