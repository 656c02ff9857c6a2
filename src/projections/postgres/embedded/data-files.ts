import { mkdtemp, readdir, rename, rm, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { exists } from '../../../platform/disk/exists.ts';
import { collectOutput, explainFailure, spawnUnprivileged, type PostgresBinaries } from './run-binaries.ts';

/** Runs initdb in a temporary folder and renames it once it is synced, so that a partially created cluster is never used. */
export async function initializeCluster(binaries: PostgresBinaries, cluster: string, onLaunch?: () => void): Promise<void> {
  if (await exists(join(cluster, 'PG_VERSION'))) {
    const { uid } = await stat(cluster);
    // Root runs PostgreSQL without privileges, so it could not even read the folder. For other users, PostgreSQL reports the wrong owner
    // itself.
    if (process.getuid?.() === 0 && uid !== 0) {
      throw new Error(
        `${cluster} belongs to the user with id ${uid}: run Starling as that user and not as root, such as with sudo -u '#${uid}'`,
      );
    }
    return;
  }
  await removeUnfinished(cluster);
  // Use a new folder for each attempt. The initdb of a killed process keeps running, and deletes its folder if it fails.
  const unfinished = await mkdtemp(`${cluster}.unfinished-`);
  // This locale is the same in every version and on every system. Checksums are the default from PostgreSQL 18 on.
  const clusterOptions = ['--encoding=UTF8', '--locale=C', '--data-checksums'];
  await run(binaries, ['-D', unfinished, ...clusterOptions, '--no-sync', '--auth=trust', '--username=starling'], 'initdb failed', onLaunch);
  await run(binaries, ['-D', unfinished, '--sync-only'], 'initdb failed to sync');
  await rm(cluster, { recursive: true, force: true });
  await rename(unfinished, cluster);
}

/** Removes the folders of killed attempts. This may fail if one is still being written, in which case the next start removes it. */
async function removeUnfinished(cluster: string): Promise<void> {
  for (const name of await readdir(dirname(cluster))) {
    if (!name.startsWith(`${basename(cluster)}.unfinished`)) continue;
    await rm(join(dirname(cluster), name), { recursive: true, force: true }).catch(() => undefined);
  }
}

async function run(binaries: PostgresBinaries, args: readonly string[], failureMessage: string, onLaunch?: () => void): Promise<void> {
  const child = spawnUnprivileged(binaries.initdb, args, binaries.libraryPath);
  onLaunch?.();
  const output = collectOutput(child);
  const code = await new Promise<number | null>((resolvePromise, reject) => {
    child.once('error', (cause) => reject(explainFailure(failureMessage, '', cause)));
    child.once('close', resolvePromise);
  });
  if (code !== 0) throw explainFailure(failureMessage, output());
}
