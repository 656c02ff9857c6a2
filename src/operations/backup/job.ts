import { open, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { logFolder } from '../../platform/disk/data-directory.ts';
import { exists } from '../../platform/disk/exists.ts';
import { readSiteKey, siteKeyFile, writeSiteKey } from '../../platform/disk/site-key-file.ts';
import { syncPath } from '../../platform/disk/sync-path.ts';
import { logFileName, type LmdbEventLog } from '../../events/lmdb/log.ts';
import type { Node } from '../../node/node.ts';
import { applyRetention } from '../../network/retention.ts';
import { deleteOrphanedTrackers } from '../../network/reporting/trackers/deleted-owners.ts';
import { createPauser } from '../../platform/throttle.ts';
import { truncateGradually, syncWhileWriting } from './share-disk.ts';
import { assertReplaceable, tempArchivePath, pack, refuseToReplace } from './archive.ts';
import { describeCopy } from './describe-copy.ts';
import { createManifest, formatFor, manifestName } from './manifest.ts';
import { withStagingFolder } from './partial.ts';
import { requireSpace } from './require-space.ts';
import { readMediaStatus } from '../../network/reporting/dashboard/media-status.ts';
import { saveReadModels, snapshotEntries } from './saved-read-models.ts';
import { saveSessions, savedSessionsName } from './saved-sessions.ts';
import { backUpInBackground } from '../jobs/background.ts';
import { pathArg, booleanArg, defineJob, requireReadSide } from '../jobs/job.ts';
import { JobFailed } from '../jobs/job-failed.ts';
import { listImageIds, storeAt } from '../../media/storage.ts';
import { nameOfStore } from '../../config/addresses/media-store.ts';
import { MediaStoreUnavailable } from '../../media/store/media-store.ts';
import { imageEntries, saveUploads } from './saved-images.ts';
import type { JobContext } from '../jobs/context.ts';
import { withoutErasure } from '../jobs/log-file-lock.ts';

const parameters = { file: pathArg, force: booleanArg, withoutMedia: booleanArg, withoutReadModels: booleanArg };

/**
 * Backs up a running node. Sessions and read models are saved before the log, so that it contains everything that they refer to.
 */
export const backupJob = defineJob('backup', parameters, async (node, { file, force: replace, ...omitted }, context) => {
  const { withoutMedia, withoutReadModels } = omitted;
  const log = requireEmbeddedLog(node);
  if (replace) await assertReplaceable(file);
  else if (await exists(file)) refuseToReplace(file)({ code: 'EEXIST' });

  const step = (phase: string): void => {
    context.signal.throwIfAborted();
    context.report({ phase, done: 0, total: 0, unit: 'files' });
  };
  const pauseIfDue = createPauser(node.throttle, node.clock);
  const write = (path: string, writing: Promise<void>) =>
    node.throttle.isThrottling() ? syncWhileWriting(writing, () => syncPath(path), node.clock) : writing;
  const backUp = async (folder: string) => {
    step('saving sessions');
    const { database, projections } = requireReadSide(node);
    const spareBytes = await requireSpace(file, node.directory.path, {
      logBytes: (await stat(join(node.directory.inside(logFolder), logFileName))).size,
      imageBytes: withoutMedia ? 0 : ((await readMediaStatus(database, undefined, node.clock)).stored?.bytes ?? 0),
    });
    await deleteOrphanedTrackers(database);
    await applyRetention({ ...node, database });
    const sessionsFile = await open(join(folder, savedSessionsName), 'wx', 0o600);
    const { sessions, others } = await saveSessions(database, sessionsFile).finally(() => sessionsFile.close());
    if (!withoutReadModels) step('saving read models');
    const ports = { database, log, signal: context.signal, pauseIfDue, spareBytes, write };
    const { saved: readModels, skipped } = await saveReadModels(folder, withoutReadModels ? [] : projections, ports);
    const optional = readModels.flatMap(snapshotEntries);
    step('copying the log');
    const background = await backUpInBackground(node, context.signal);
    await write(join(folder, logFileName), log.backup(join(folder, logFileName), background?.copy));
    step('listing pictures');
    const { rows, pictures, lacking, more } = await collectImages(node, withoutMedia ? undefined : node.media, folder, context);
    const siteKey = await readSiteKey(node.siteKeySource);
    if (siteKey !== undefined) await writeSiteKey(folder, siteKey);
    const saved = [logFileName, savedSessionsName, ...(siteKey === undefined ? [] : [siteKeyFile])];
    step('checking the copy');
    const { unreadable, ...logInfo } = await (background?.describeCopy ?? describeCopy)(folder, context.signal, pauseIfDue);
    const manifest = await (background?.createManifest ?? createManifest)(
      {
        format: formatFor(others, rows + pictures, siteKey !== undefined, readModels.length),
        createdAt: new Date(node.clock.now()).toISOString(),
        ...logInfo,
        sessions,
        ...(pictures > 0 && { pictures }),
        ...(readModels.length > 0 && { readModels }),
      },
      [...saved, ...optional].map((name) => join(folder, name)),
      pauseIfDue,
    );
    await writeFile(join(folder, manifestName), `${JSON.stringify(manifest, null, 2)}\n`);
    step('packing');
    const names = [manifestName, ...saved];
    await write(
      tempArchivePath(folder),
      pack(folder, names, file, { replace, signal: context.signal, more, optional, pauseIfDue, packInBackground: background?.packFiles }),
    );
    // The backup is already complete, so errors are ignored: the copy is then removed with its folder.
    if (node.throttle.isThrottling())
      for (const name of [logFileName, ...optional])
        await truncateGradually(join(folder, name), node.clock, context.signal).catch(() => undefined);
    return { ...manifest, lacking, unreadable, ...(skipped.length > 0 && { skipped }) };
  };
  return withoutErasure(node, context, () => withStagingFolder(file, backUp)).catch((cause: unknown) => {
    if (!(cause instanceof MediaStoreUnavailable)) throw cause;
    const advice = 'make the media store available, set its location with STARLING_MEDIA, or skip images with --without-media';
    throw new JobFailed(cause.code, `cannot back up the images (${cause.message}): ${advice}`, { cause });
  });
});

/**
 * Saves the rows of uploads. The files are read later, while they are packed.
 * @throws {MediaStoreUnavailable}
 */
async function collectImages(node: Node, media: Node['media'], folder: string, context: JobContext) {
  const listed = media && (await listImageIds(media, node.clock, context.signal));
  const { rows, unlisted } = await saveUploads(requireReadSide(node).database, join(folder, savedSessionsName), listed);
  if (!media || !listed) return { rows, pictures: 0, lacking: 0, more: undefined };
  const store = storeAt(media, node.clock, context);
  let lacking = 0;
  // An unlisted image that exists now was posted after the log was copied, so it is not missing.
  for (const id of unlisted) {
    context.signal.throwIfAborted();
    if ((await store.get(`${id}.original`)) === undefined) lacking += 1;
  }
  // Fail here, because a backup of the wrong store would otherwise look successful.
  if (lacking > 0 && listed.size === 0) throw new MediaStoreUnavailable(`${nameOfStore(media)} contains none of them`);
  return { rows, pictures: listed.size, lacking, more: listed.size > 0 ? imageEntries(store, listed, folder, context) : undefined };
}

function requireEmbeddedLog(node: Node): LmdbEventLog {
  if (node.embeddedLog) return node.embeddedLog;
  throw new JobFailed(
    'NO_EMBEDDED_LOG',
    'only an embedded log can be backed up, and this system uses JetStream: copy the log into a data directory with "starling log copy"',
  );
}
