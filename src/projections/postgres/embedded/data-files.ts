import { mkdtemp, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { exists } from '../../../platform/disk/exists.ts';
import type { PostgresBinaries } from './run-binaries.ts';
import { collectOutput, explainFailure, spawnUnprivileged } from './run-binaries.ts';

/** Creates the files of a new server beside their place and moves them there when all are on disk: a half-made one is never mistaken for a whole. */
export async function initialiseCluster(binaries: PostgresBinaries, cluster: string, onLaunch?: () => void): Promise<void> {
  if (await exists(join(cluster, 'PG_VERSION'))) {
    const { uid } = await stat(cluster);
    // Root, without its powers there, may not even look into it. Everybody else is told by PostgreSQL whose it is.
    if (process.getuid?.() === 0 && uid !== 0) {
      throw new Error(
        `${cluster} belongs to the user with id ${uid}: run Starling as that user and not as root, such as with sudo -u '#${uid}'`,
      );
    }
    return;
  }
  await removeUnfinished(cluster);
  // A folder of its own for each attempt: the initdb of a process that was killed runs on, and removes what it worked in when it fails.
  const unfinished = await mkdtemp(`${cluster}.unfinished-`);
  // This locale is the same in every version and on every system. Checksums are the default from PostgreSQL 18 on.
  const kind = ['--encoding=UTF8', '--locale=C', '--data-checksums'];
  await run(binaries, ['-D', unfinished, ...kind, '--no-sync', '--auth=trust', '--username=starling'], 'initdb failed', onLaunch);
  await run(binaries, ['-D', unfinished, '--sync-only'], 'initdb failed to sync');
  await rm(cluster, { recursive: true, force: true });
  await rename(unfinished, cluster);
}

/** What killed attempts left behind. One that is still being written to may resist: the next start removes it. */
async function removeUnfinished(cluster: string): Promise<void> {
  for (const name of await readdir(dirname(cluster))) {
    if (!name.startsWith(`${basename(cluster)}.unfinished`)) continue;
    await rm(join(dirname(cluster), name), { recursive: true, force: true }).catch(() => undefined);
  }
}

async function run(binaries: PostgresBinaries, args: readonly string[], what: string, onLaunch?: () => void): Promise<void> {
  const child = spawnUnprivileged(binaries.initdb, args, binaries.libraryPath);
  onLaunch?.();
  const output = collectOutput(child);
  const code = await new Promise<number | null>((resolvePromise, reject) => {
    child.once('error', (cause) => reject(explainFailure(what, '', cause)));
    child.once('close', resolvePromise);
  });
  if (code !== 0) throw explainFailure(what, output());
}
