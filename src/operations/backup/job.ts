import { access, open, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Config } from '../../config/config.ts';
import { DataDirectoryError } from '../../platform/disk/data-directory-error.ts';
import { logFolder, postgresFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import { readSiteKey, siteKeyFile, writeSiteKey } from '../../platform/disk/site-key-file.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import type { LmdbEventLog } from '../../events/lmdb/log.ts';
import { logFileName } from '../../events/lmdb/log.ts';
import type { Node } from '../../node/node.ts';
import { applyRetention } from '../../network/retention.ts';
import { forgetDeletedOwners } from '../../network/reporting/trackers/deleted-owners.ts';
import { createPauser } from '../../platform/throttle.ts';
import { emptyInSteps, syncAlong } from './share-disk.ts';
import { assertReplaceable, draftOf, pack, refuseToReplace } from './archive.ts';
import { describeCopy } from './describe-copy.ts';
import { createManifest, formatFor, manifestName } from './manifest.ts';
import { gatherBeside } from './partial.ts';
import { requireSpace } from './require-space.ts';
import { copiedTablesName } from '../log-copy/copied-tables.ts';
import { readPictureStatus } from '../../network/reporting/dashboard/picture-status.ts';
import { saveSessions, savedSessionsName } from './saved-sessions.ts';
import { backUpInBackground } from '../jobs/background.ts';
import { aPath, aSwitch, job, readSideOf } from '../jobs/job.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import { listImageIds, storeAt } from '../../media/storage.ts';
import { nameOfStore } from '../../config/addresses/media-store.ts';
import { MediaStoreUnavailable } from '../../media/store/media-store.ts';
import { pictureEntries, saveUploads } from './saved-pictures.ts';
import type { JobContext } from '../jobs/context.ts';

const takes = { file: aPath, force: aSwitch, withoutMedia: aSwitch };

/** Copies sessions, log and pictures into one file while the node works. Sessions first, so that the log has the users of all of them. */
export const backupJob = job('backup', takes, async (node, { file, force: replace, withoutMedia }, context) => {
  const log = embeddedLogOf(node);
  if (replace) await assertReplaceable(file);
  else if (await exists(file)) refuseToReplace(file)({ code: 'EEXIST' });

  const step = (phase: string): void => {
    context.signal.throwIfAborted();
    context.report({ phase, done: 0, total: 0, unit: 'files' });
  };
  const pauseIfDue = createPauser(node.throttle, node.clock);
  const write = (path: string, writing: Promise<void>) =>
    node.throttle.isThrottling() ? syncAlong(writing, () => syncPath(path), node.clock) : writing;
  return gatherBeside(file, async (folder) => {
    step('saving sessions');
    const { database } = readSideOf(node);
    await requireSpace(file, node.directory.path, {
      logBytes: (await stat(join(node.directory.inside(logFolder), logFileName))).size,
      pictureBytes: withoutMedia ? 0 : ((await readPictureStatus(database, undefined, node.clock)).stored?.bytes ?? 0),
    });
    await forgetDeletedOwners(database);
    await applyRetention({ ...node, database });
    const sessionsFile = await open(join(folder, savedSessionsName), 'wx', 0o600);
    const { sessions, others } = await saveSessions(database, sessionsFile).finally(() => sessionsFile.close());
    step('copying the log');
    const background = await backUpInBackground(node, context.signal);
    await write(join(folder, logFileName), log.backup(join(folder, logFileName), background?.copy));
    step('listing pictures');
    const { rows, pictures, lacking, more } = await gatherPictures(node, withoutMedia ? undefined : node.media, folder, context);
    const siteKey = await readSiteKey(node.siteKeySource);
    if (siteKey !== undefined) await writeSiteKey(folder, siteKey);
    const saved = [logFileName, savedSessionsName, ...(siteKey === undefined ? [] : [siteKeyFile])];
    step('checking the copy');
    const about = await (background?.describeCopy ?? describeCopy)(folder);
    const manifest = await (background?.createManifest ?? createManifest)(
      {
        format: formatFor(others, rows + pictures, siteKey !== undefined),
        createdAt: new Date(node.clock.now()).toISOString(),
        ...about,
        sessions,
        ...(pictures > 0 && { pictures }),
      },
      saved.map((name) => join(folder, name)),
      pauseIfDue,
    );
    await writeFile(join(folder, manifestName), `${JSON.stringify(manifest, null, 2)}\n`);
    step('packing');
    const names = [manifestName, ...saved];
    await write(
      draftOf(folder),
      pack(folder, names, file, { replace, signal: context.signal, more, pauseIfDue, packApart: background?.packFiles }),
    );
    // The backup is complete. If this fails, the copy is removed at once with its folder.
    if (node.throttle.isThrottling()) await emptyInSteps(join(folder, logFileName), node.clock, context.signal).catch(() => undefined);
    return { ...manifest, lacking };
  }).catch((cause: unknown) => {
    if (!(cause instanceof MediaStoreUnavailable)) throw cause;
    const cure = 'bring their store back, name it with STARLING_MEDIA, or leave them out with --without-media';
    throw new JobFailed(cause.code, `the pictures cannot be saved (${cause.message}): ${cure}`, { cause });
  });
});

/** Saves the rows of uploads. The files are read later, while they are packed. @throws {MediaStoreUnavailable} */
async function gatherPictures(node: Node, media: Node['media'], folder: string, context: JobContext) {
  const listed = media && (await listImageIds(media, node.clock, context.signal));
  const { rows, unlisted } = await saveUploads(readSideOf(node).database, join(folder, savedSessionsName), listed);
  if (!media || !listed) return { rows, pictures: 0, lacking: 0, more: undefined };
  const store = storeAt(media, node.clock, context);
  let lacking = 0;
  // Those that are there now were posted after the log was copied.
  for (const id of unlisted) {
    context.signal.throwIfAborted();
    if ((await store.get(`${id}.original`)) === undefined) lacking += 1;
  }
  // A backup of the wrong place would look like a good one.
  if (lacking > 0 && listed.size === 0) throw new MediaStoreUnavailable(`${nameOfStore(media)} has none of them`);
  return { rows, pictures: listed.size, lacking, more: listed.size > 0 ? pictureEntries(store, listed, folder, context) : undefined };
}

function embeddedLogOf(node: Node): LmdbEventLog {
  if (node.embeddedLog) return node.embeddedLog;
  throw new JobFailed(
    'NO_EMBEDDED_LOG',
    'a backup is of an embedded log, and this system keeps its log on servers: copy it into a data directory with "starling log copy"',
  );
}

/** Without this check our node would start an empty PostgreSQL: the backup would have no sessions, and look like a good one. */
export async function requireSessions({ databaseUrl, logEngine, dataDirectory }: Config): Promise<void> {
  if (databaseUrl !== undefined || logEngine !== 'lmdb') return;
  // After a restore or a copy the sessions are in a file, until the first start.
  const places = [postgresFolder, savedSessionsName, copiedTablesName].map((name) => access(join(dataDirectory, name)));
  await Promise.any(places).catch((cause: unknown) => {
    throw new DataDirectoryError(
      `there is no PostgreSQL in ${dataDirectory}, which would have the sessions: say where it is with DATABASE_URL, or, if it is lost, start Starling once`,
      { cause },
    );
  });
}
