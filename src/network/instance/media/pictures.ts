import { join } from 'node:path';
import type { Clock } from '../../../platform/clock.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { UserId } from '../../../events/ids.ts';
import { createSlots } from '../../../gateway/siblings.ts';
import type { Siblings } from '../../../gateway/siblings.ts';
import { limits } from '../../../config/limits.ts';
import { Decoder } from '../../../media/decoder.ts';
import { createUrlSigner } from '../../../media/signed-urls.ts';
import { MediaRefused, variants } from '../../../media/image.ts';
import type { Variant } from '../../../media/image.ts';
import { openStorage } from '../../../media/storage.ts';
import type { StoreAddress } from '../../../config/addresses/media-store.ts';
import type { StoreJob } from '../../../media/store/media-store.ts';
import type { Metrics } from '../../../platform/metrics.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { Random } from '../../../platform/random.ts';
import type { DependencyHealth } from '../health/health.ts';
import { monitorStorage } from '../health/storage.ts';
import { crops } from '../../model/image.ts';
import type { Caption, Image, Purpose } from '../../model/image.ts';
import { createUploads } from './uploads.ts';

interface PicturePorts {
  readonly log: Pick<EventLog, 'namespace'>;
  readonly database: Database;
  readonly clock: Clock;
  readonly random: Random;
  readonly metrics: Metrics;
  readonly siblings?: Siblings;
  /** Commands leave it out: they report failures to their caller. */
  readonly health?: DependencyHealth;
}

interface PictureSettings {
  /** Without one, pictures are refused. */
  readonly media?: StoreAddress | undefined;
  readonly mediaUrl?: string | undefined;
}

/** Where a picture comes from. */
export interface Sender {
  /** Writes the file to `path`. */
  send(path: string): Promise<Caption & { readonly purpose: Purpose }>;
  readonly isWaiting?: () => boolean;
}

export type Pictures = Awaited<ReturnType<typeof startPictures>>;

/** All that a gateway needs for pictures. Close it after the gateway. */
export async function startPictures(ports: PicturePorts, { media, mediaUrl }: PictureSettings, job?: StoreJob) {
  const { log, database, clock, random, metrics, siblings } = ports;
  const opened = media && (await openStorage(media, clock, job));
  const storage = opened && ports.health ? monitorStorage(opened, ports.health) : opened;
  const uploads = createUploads(database);
  const decoder = new Decoder(clock);
  const stopMeasuring = metrics.beforeScrape(async () => metrics.mediaWaiting.set(decoder.waiting));
  const sending = createSlots('uploads', { all: limits.uploadsAtOnceMax, each: limits.uploadsAtOncePerUserMax }, siblings);

  function requireStorage() {
    if (storage) return storage;
    throw new MediaRefused('media-unavailable', 'This network has no place for pictures yet. Its operator names one with STARLING_MEDIA.');
  }

  async function encodeAndStore(folder: string, owner: UserId, sender: Sender): Promise<Image> {
    const path = join(folder, 'sent');
    const { purpose, ...caption } = await sender.send(path);
    const measure = metrics.mediaSeconds.startTimer();
    const { files, ...facts } = await decoder.encode({ path, folder, crop: crops[purpose] }, sender.isWaiting);
    const picture = { id: Buffer.from(random.bytes(16)).toString('hex'), ...facts, ...caption };
    // The row comes first, so that no crash leaves files of which the sweeper knows nothing.
    await uploads.add(owner, purpose, picture, files);
    try {
      for (const variant of variants) await requireStorage().store.put(`${picture.id}.${variant}`, join(folder, variant));
    } catch (cause) {
      await uploads.giveUp(picture.id);
      throw cause;
    }
    measure();
    metrics.mediaBytes.inc(files.original.bytes + files.small.bytes);
    return picture;
  }

  return {
    uploads,
    storage,
    requireStorage,
    // All nodes know the name space, no client does, and it outlives PostgreSQL.
    signatures: createUrlSigner(log.namespace, clock),
    urlOf: (id: string, variant: Variant, publicUrl: string) => `${mediaUrl ?? publicUrl}/media/${id}/${variant}`,

    /** Resolves when its files are stored. @throws {MediaRefused} @throws {MediaStoreUnavailable} */
    async take(owner: UserId, sender: Sender): Promise<Image> {
      const slot = await sending.take(owner);
      if (slot === 'all in use') throw new MediaRefused('media-unavailable');
      if (slot === 'own in use')
        throw new MediaRefused('media-too-many-uploads', `Send at most ${limits.uploadsAtOncePerUserMax} pictures at the same time.`);
      try {
        if ((await uploads.countUnused(owner)) >= limits.uploadsUnusedMax) throw new MediaRefused('media-too-many-uploads');
        return await requireStorage().withFolder((folder) => encodeAndStore(folder, owner, sender));
      } finally {
        await sending.free(owner);
      }
    },

    /** As `take`, without the limits on how many somebody sends. */
    takeFromOperator: (owner: UserId, sender: Sender) => requireStorage().withFolder((folder) => encodeAndStore(folder, owner, sender)),

    /** Refuses the files that `take` would, and keeps nothing. */
    check: (sender: Sender): Promise<void> =>
      requireStorage().withFolder(async (folder) => {
        const path = join(folder, 'sent');
        const { purpose } = await sender.send(path);
        await decoder.encode({ path, folder, crop: crops[purpose] });
      }),

    async close(): Promise<void> {
      stopMeasuring();
      await decoder.close();
    },
  };
}
