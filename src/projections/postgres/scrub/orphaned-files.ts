import { readFile, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import type { Queryable } from '../database.ts';
import { waitForOlderTransactions, type ScrubPorts } from './waiting.ts';

/** Returns the server's data directory if this process can access it. It needs a superuser. */
export async function findServerFolder(db: Queryable): Promise<string | undefined> {
  const [server] = await db.query<{ folder: string; lock: string }>({
    text: `select current_setting('data_directory') as folder, pg_read_file('postmaster.pid') as lock`,
  });
  // In a container, the same path could belong to another server.
  const lock = await readFile(join(server!.folder, 'postmaster.pid'), 'utf8').catch(() => undefined);
  return lock === server!.lock ? server!.folder : undefined;
}

/**
 * If PostgreSQL crashes while it builds an index or rewrites a table, it never removes the unfinished file. This empties such files, and
 * returns those that remain because `folder` is undefined. It needs a superuser.
 * @throws {ScrubBlocked}
 */
export async function emptyOrphanedFiles(ports: ScrubPorts, folder: string | undefined): Promise<string[]> {
  const suspects = await listUnknownFiles(ports.database);
  if (suspects.length === 0) return [];
  // The catalog also lacks the files of transactions that have not committed yet.
  await waitForOlderTransactions(ports);
  // After a checkpoint, neither a buffer nor crash recovery writes to an orphaned file.
  await ports.database.query({ text: 'checkpoint' });
  const orphans = (await listUnknownFiles(ports.database)).filter((path) => suspects.includes(path));
  if (folder === undefined) return orphans;
  // The empty file stops the server from reusing its number while it still has buffers for it.
  for (const path of orphans) await truncate(join(folder, path));
  return [];
}

async function listUnknownFiles(db: Queryable): Promise<string[]> {
  const files = await db.query<{ path: string }>({
    text: `select path from pg_database, pg_ls_dir('base/' || oid) name, concat('base/', oid, '/', name) path,
        cast(substring(name, '^([0-9]+)(?:[.][0-9]+)?$') as oid) number
      where datname = current_database() and number is not null and pg_filenode_relation(0, number) is null
        and not exists (select from pg_class where relfilenode = number) and (pg_stat_file(path, true)).size > 0`,
  });
  return files.map(({ path }) => path);
}
