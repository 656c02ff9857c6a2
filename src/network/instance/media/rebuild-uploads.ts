import { limits } from '../../../config/limits.ts';
import type { EventLog } from '../../../events/event-log.ts';
import { unpackPosition } from '../../../events/position.ts';
import type { GatewayServices } from '../../../gateway/context.ts';
import type { Variant } from '../../../media/image.ts';
import type { MediaKey, MediaStore } from '../../../media/store/media-store.ts';
import { readFiles } from '../../../media/store/read-files.ts';
import { plainArray, type Database } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { Damage } from '../../../platform/damage.ts';
import { clearMediaDamage, reportDamage } from '../damage/record.ts';
import { missingFile } from './expected-files.ts';
import { imagesInEvent } from './images-in-event.ts';
import { recountStorage } from './quota.ts';
import { recreateNeededUploads } from './sweeper.ts';
import { insertMissingUploads, isLastingUse } from './uploads.ts';
import type { PeriodicJob } from '../../model/jobs/job.ts';

// If the database is lost, the log still describes every image that was ever posted, and the store still has the files. This job rebuilds
// `uploads` from both. Images of deleted posts get a row too, because the sweeper deletes only files that have one.

const rebuildIntervalMs = 3_600_000;
const retryMs = 1_000;
const imagesPerBatch = 500;

interface Ports extends Pick<GatewayServices, 'database' | 'caughtUp' | 'clock' | 'logger'> {
  readonly log: Pick<EventLog, 'id' | 'tail' | 'commitAt'>;
}

export function rebuildUploadsJob(ports: Ports, store: MediaStore): PeriodicJob {
  const failure = 'could not check the uploads table against the media store; retrying every hour';
  async function run(signal: AbortSignal): Promise<number> {
    const end = (await ports.log.tail())?.position;
    if (end && !(await ports.caughtUp.waitFor(['network'], end, retryMs, true))) return retryMs;
    await ports.database.transaction({ noTimeout: true }, recreateNeededUploads);
    await scanStoreOnce(ports.database, store, signal);
    await completeRows(ports, store, signal);
    await recountStorage(ports.database);
    return rebuildIntervalMs;
  }
  return { name: 'rebuild of uploads', sends: false, firstMs: 0, intervalMs: rebuildIntervalMs, failure, run };
}

/** Listing a bucket is expensive, so this happens once for each database. */
async function scanStoreOnce(database: Database, store: MediaStore, signal: AbortSignal): Promise<void> {
  const isNeeded = `select where exists (select from ${live}.picture_uses) and not exists (select from starling.state_origin where store_scanned)`;
  if ((await database.query({ text: isNeeded })).length === 0) return;
  const ids: string[] = [];
  const flush = () => database.query({ text: insertMissingUploads('id = any($1::text[])'), values: [plainArray(ids.splice(0))] });
  let hasFiles = false;
  for await (const { key } of store.list()) {
    signal.throwIfAborted();
    hasFiles = true;
    if (ids.push(key.slice(0, key.indexOf('.'))) === imagesPerBatch) await flush();
  }
  await flush();
  // The operator may not have copied the files yet.
  if (hasFiles) await database.query({ text: 'update starling.state_origin set store_scanned = true' });
}

/** The original checksums are lost, so the new ones reveal only damage that happens from now on. */
async function completeRows({ database, log }: Ports, store: MediaStore, signal: AbortSignal): Promise<void> {
  const missing: Damage[] = [];
  for (let after = ''; ;) {
    const rows = await database.query<{ id: string; place: string | null }>({
      text: `select id, (select min(place) from ${live}.picture_uses uses where uses.id = uploads.id and ${isLastingUse('uses')}) as place
        from starling.uploads where files is null and state <> 'going' and id > $1 order by id limit ${imagesPerBatch}`,
      values: [after],
    });
    if (rows.length === 0) return reportDamage(database, missing);
    const complete: MediaKey[] = [];
    for (const { id, place } of rows) {
      signal.throwIfAborted();
      const files: { [Name in Variant]?: { bytes: number; sha256: string } } = {};
      for await (const { key, variant, found } of readFiles(store, [id], signal))
        if (found) files[variant] = { bytes: found.bytes, sha256: found.sha256 };
        else if (place !== null && missing.length < limits.damagePerPartMax) missing.push(missingFile(key));
      if (!files.original || !files.small) continue;
      complete.push(`${id}.original`, `${id}.small`);
      const commit = place === null ? undefined : await log.commitAt(unpackPosition(log.id, place));
      const image = commit?.events.flatMap(imagesInEvent).find((each) => each.id === id);
      await database.query({
        text: 'update starling.uploads set picture = $2, files = $3, bytes = $4 where id = $1 and files is null',
        values: [id, image ? JSON.stringify(image) : null, JSON.stringify(files), files.original.bytes + files.small.bytes],
      });
    }
    if (complete.length > 0) await clearMediaDamage(database, complete);
    after = rows.at(-1)!.id;
  }
}
