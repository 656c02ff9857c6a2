import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { nameOfStore, type StoreAddress } from '../../../config/addresses/media-store.ts';
import { variants } from '../../../media/image.ts';
import { openStorage } from '../../../media/storage.ts';
import { MediaStoreUnavailable, type MediaKey, type MediaStore } from '../../../media/store/media-store.ts';
import { deleteUploadRow, insertMissingUploads } from '../../../network/instance/media/uploads.ts';
import type { Node } from '../../../node/node.ts';
import { exists } from '../../../platform/disk/exists.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { ScrubPorts } from '../../../projections/postgres/scrub/waiting.ts';
import { counted } from '../../../text/counted.ts';
import { findLocalCluster } from '../../cluster/local-cluster.ts';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import type { ErasurePlan, ErasureScope } from '../plan.ts';
import { markErasedImages } from './mark-images.ts';
import { live } from '../../../network/model/sql/live-schema.ts';
import { remoteCacheFolder } from '../../../media/remote-cache.ts';

const imagesPerBatch = 500;

/**
 * Deletes the files and upload rows of erased content. Unlike the sweeper, it does not wait for leases or pause after a restore.
 * @throws {OperationFailed}
 */
export async function eraseImages(
  node: Node,
  ports: ScrubPorts,
  plan: Pick<ErasurePlan, 'hasImage'>,
  scope: ErasureScope,
): Promise<{ images: number; remains: string[] }> {
  const address = await findStore(node);
  try {
    const storage = address && (await openStorage(address, node.clock, ports));
    await storage?.removeAbandoned();
    // Images that are still shown are downloaded again.
    if (address) await rm(remoteCacheFolder(address, node.log.namespace), { recursive: true, force: true, maxRetries: 5 });
    const orphans = storage ? await restoreLostRows(ports, storage.store, plan) : 0;
    const contested = await markErasedImages(node, ports, plan, scope);
    const images = storage ? await deleteMarked(ports, storage.store) : 0;
    const [left] = await ports.database.query<{ count: number }>({
      text: `with cleared as (update starling.uploads set picture = null, files = null where state = 'going' returning 1)
        select count(*)::integer from cleared`,
    });
    const remains: string[] = [];
    if (orphans > 0)
      remains.push(
        `The media store has ${counted(orphans, 'file')} with no known owner. List them with "starling verify --media", and delete them.`,
      );
    if (contested > 0) remains.push(`Users were reattaching ${counted(contested, 'deleted image')}. Run the erasure again.`);
    if (left!.count > 0)
      remains.push(
        `This node did not find the files of ${counted(left!.count, 'deleted image')}. If they exist, a gateway deletes them within an hour. ` +
          "To delete them now, run the erasure with the gateways' STARLING_MEDIA.",
      );
    return { images, remains };
  } catch (cause) {
    if (!(cause instanceof MediaStoreUnavailable)) throw cause;
    const message = `cannot delete images from ${nameOfStore(address!)} (${cause.message}): fix the problem, and run the erasure again`;
    throw new OperationFailed(cause.code, message, { cause });
  }
}

/** `starling cluster` configures the store only on gateways. A missing folder is not created, because that would hide an unmounted disk. */
async function findStore({ media, directory }: Node): Promise<StoreAddress | undefined> {
  const cluster = await findLocalCluster(directory.path);
  const address = media ?? (cluster && { folder: join(cluster.directory, 'media') });
  return address && 'folder' in address && !(await exists(join(address.folder, 'files'))) ? undefined : address;
}

/** Files have no upload row after the database was lost. Returns the number of files that no event names either. */
async function restoreLostRows(
  { database, signal, pauseIfDue }: ScrubPorts,
  store: MediaStore,
  plan: Pick<ErasurePlan, 'hasImage'>,
): Promise<number> {
  const ids: string[] = [];
  let orphans = 0;

  async function flush(): Promise<void> {
    const batch = ids.splice(0);
    const erased = batch.filter((id) => plan.hasImage(id, undefined));
    await database.query({ text: insertMissingUploads('id = any($1::text[])'), values: [plainArray(erased)] });
    const unknown = await database.query({
      text: `select from unnest($1::text[]) file (id) where not exists (select from starling.uploads where id = file.id)
        and not exists (select from ${live}.picture_uses where id = file.id)`,
      values: [batch],
    });
    orphans += unknown.length;
  }

  for await (const { key } of store.list()) {
    signal.throwIfAborted();
    if (ids.push(key.slice(0, key.indexOf('.'))) === imagesPerBatch) await flush();
    await pauseIfDue();
  }
  await flush();
  return orphans;
}

/** Keeps the row of an image that has no file here, in case the gateways use a different store. */
async function deleteMarked({ database, signal, pauseIfDue }: ScrubPorts, store: MediaStore): Promise<number> {
  let deleted = 0;
  for (let after = ''; ;) {
    const marked = await database.query<{ id: string }>({
      text: `select id from starling.uploads where state = 'going' and id > $1 order by id limit ${imagesPerBatch}`,
      values: [after],
    });
    if (marked.length === 0) return deleted;
    for (const { id } of marked) {
      signal.throwIfAborted();
      const keys = variants.map((variant): MediaKey => `${id}.${variant}`);
      if (!(await Promise.all(keys.map((key) => store.get(key)))).some(Boolean)) continue;
      await Promise.all(keys.map((key) => store.delete(key)));
      await deleteUploadRow(database, id);
      deleted += 1;
      await pauseIfDue();
    }
    after = marked.at(-1)!.id;
  }
}
