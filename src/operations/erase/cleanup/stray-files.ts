import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { postgresFolder, type DataDirectory } from '../../../platform/disk/data-directory.ts';
import { exists } from '../../../platform/disk/exists.ts';
import { removeOrphans } from '../../../platform/disk/temporary-directory.ts';
import { findLocalCluster } from '../../cluster/local-cluster.ts';
import { stagingFolder } from '../../continuous-backup/write/source.ts';
import { copiedTablesName } from '../../log-copy/copied-tables.ts';
import { livenessSocketName } from '../../../projections/postgres/embedded/orphan.ts';

/** Backups, exports, import files and reports, and renamed copies of Starling's own folders. */
const possibleCopy =
  /\.(?:zip|gz|tgz|tar|ndjson|jsonl|csv|tsv|sql|dump)$|\.partial(?:-\d+)?$|^(?:backup|export)|^(?:log|postgres|media|snapshots)[._-]/;
const postgresEntries = new Set(['cluster', 'socket', 'libraries', livenessSocketName]);

/**
 * Removes the temporary files of interrupted commands. Files that an operator has put in the data directory are only named, because one of
 * them could be the only backup.
 */
export async function removeStrayFiles(directory: DataDirectory): Promise<string[]> {
  await rm(directory.inside(`${copiedTablesName}.new`), { force: true });
  // `verify` keeps a whole database there, and `log copy` keeps the state tables.
  await removeOrphans();

  const copies: string[] = [];
  for (const folder of new Set([directory.path, (await findLocalCluster(directory.path))?.directory ?? directory.path])) {
    copies.push(...(await findEntries(folder, (name) => name !== stagingFolder && possibleCopy.test(name))));
    copies.push(...(await findEntries(join(folder, postgresFolder), (name) => !postgresEntries.has(name))));
  }
  if (copies.length === 0) return [];
  return [`These files can contain erased content. Delete them when you no longer need them: ${copies.join(', ')}`];
}

async function findEntries(folder: string, matches: (name: string) => boolean): Promise<string[]> {
  return (await exists(folder)) ? (await readdir(folder)).filter(matches).map((name) => join(folder, name)) : [];
}
