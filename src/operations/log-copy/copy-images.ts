import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import type { UserId } from '../../events/ids.ts';
import { listImageIds, openStorage, scanImageIds, storeAt } from '../../media/storage.ts';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import { variants } from '../../media/image.ts';
import { readFiles } from '../../media/store/read-files.ts';
import { uploadsState } from '../../network/instance/media/feature.ts';
import { readRows } from '../backup/saved-tables.ts';
import { counted } from '../../text/counted.ts';
import type { CopyPlan, PartResult } from './plan.ts';
import type { StoredImages } from './system-location.ts';
import type { TableSnapshot } from './table-snapshot.ts';

/** Images are copied concurrently, because each copy mostly waits for a disk or S3. */
const concurrency = 4;

/** Copies the files that the target lacks, and deletes none. Returns undefined if the source has no images. */
export async function copyImages(plan: CopyPlan, snapshot: TableSnapshot | undefined): Promise<PartResult | undefined> {
  const { from, to, media, redactions, ports, operation } = plan;
  const source = from.engine === 'lmdb' ? { folder: join(from.directory, 'media') } : media;
  const target = to.engine === 'lmdb' ? { folder: join(to.directory, 'media') } : media;
  const listed = source && source !== target ? await listImageIds(source, ports.clock, operation.signal) : new Set<string>();
  const owners = await readOwners(snapshot);

  if (!source || listed.size === 0) {
    if (media && (await hasImages(media, plan)))
      return { outcome: 'done', message: `The images stay in ${nameOfStore(media)}: start TO with the same STARLING_MEDIA.` };
    if (snapshot && owners.size === 0) return undefined;
    return {
      outcome: 'skipped',
      message: 'the images, because none were found. If FROM uses STARLING_MEDIA, start TO with the same value.',
    };
  }
  if (!target)
    return {
      outcome: 'skipped',
      message: `${counted(listed.size, 'image')}. Set STARLING_MEDIA to the store of the new gateways, and copy again.`,
    };

  const ids = [...listed].filter((id) => !redactions?.hasImage(id, owners.get(id)));
  const copied = await copyFiles(ids, source, target, plan);
  return {
    outcome: 'done',
    message: `Copied ${counted(copied, 'image')} to ${nameOfStore(target)}; ${ids.length.toLocaleString('en-US')} in total.`,
  };
}

async function hasImages(address: StoreAddress, { ports, operation }: CopyPlan): Promise<boolean> {
  const ids = scanImageIds(address, ports.clock, operation.signal);
  const { done } = await ids.next();
  await ids.return(undefined);
  return !done;
}

/** Whether the stores are not those of the site, because they have none of its uploads. */
export async function lacksAllUploads(images: readonly StoredImages[], snapshot: TableSnapshot | undefined): Promise<boolean> {
  const uploads = await readOwners(snapshot);
  return uploads.size > 0 && !images.some(({ ids }) => ids.some((id) => uploads.has(id)));
}

/** Maps image ids to their owners. */
export async function readOwners(snapshot: TableSnapshot | undefined): Promise<Map<string, UserId>> {
  const owners = new Map<string, UserId>();
  for await (const { table, json } of snapshot ? readRows(snapshot.file) : []) {
    if (table !== uploadsState.name) continue;
    const { id, owner, state } = JSON.parse(json) as { id: string; owner: UserId; state: string };
    if (state !== 'going') owners.set(id, owner);
  }
  return owners;
}

/** Returns how many images the target lacked. */
export async function copyFiles(
  ids: readonly string[],
  from: StoreAddress,
  to: StoreAddress,
  { ports, operation }: Pick<CopyPlan, 'ports' | 'operation'>,
): Promise<number> {
  const source = storeAt(from, ports.clock, operation);
  const target = await openStorage(to, ports.clock, operation);
  // One listing instead of a request for each file keeps the final run short, during which the site is down.
  const present = new Set<string>();
  for await (const { key } of target.store.list()) present.add(key);
  const missing = ids.filter((id) => variants.some((variant) => !present.has(`${id}.${variant}`)));

  let done = 0;
  async function copy(id: string, folder: string): Promise<void> {
    for await (const { key, found } of readFiles(source, [id], operation.signal)) {
      if (found === undefined) continue;
      await writeFile(join(folder, key), found.content);
      await target.store.put(key, join(folder, key));
    }
    operation.report({ phase: 'pictures', done: ++done * variants.length, total: missing.length * variants.length, unit: 'files' });
  }
  await Readable.from(missing).forEach((id: string) => target.withFolder((folder) => copy(id, folder)), {
    concurrency,
    signal: operation.signal,
  });
  return missing.length;
}
