import { join } from 'node:path';
import type { Clock } from '../../../platform/clock.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { UserId } from '../../../events/ids.ts';
import { createSlots } from '../../../gateway/siblings.ts';
import type { Siblings } from '../../../gateway/siblings.ts';
import { limits } from '../../../config/limits.ts';
import { Decoder } from '../../../media/decoder.ts';
import { createUrlSigner } from '../../../media/signed-urls.ts';
import { MediaError, variants } from '../../../media/image.ts';
import type { Variant } from '../../../media/image.ts';
import { openStorage } from '../../../media/storage.ts';
import type { StoreAddress } from '../../../config/addresses/media-store.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { StoreJob } from '../../../media/store/media-store.ts';
import type { Metrics } from '../../../platform/metrics.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { Random } from '../../../platform/random.ts';
import type { DependencyHealth } from '../health/health.ts';
import { monitorStorage } from '../health/storage.ts';
import { crops } from '../../model/image.ts';
import type { Caption, Image, Purpose } from '../../model/image.ts';
import { createUploads } from './uploads.ts';

export interface ImagePorts {
  readonly log: Pick<EventLog, 'namespace'>;
  readonly database: Database;
  readonly clock: Clock;
  readonly random: Random;
  readonly metrics: Metrics;
  readonly siblings?: Siblings;
  /** CLI commands omit this, because they report failures directly. */
  readonly health?: DependencyHealth;
}

interface ImageSettings {
  /** Uploads are rejected if this is not set. */
  readonly media?: StoreAddress | undefined;
  readonly mediaUrl?: string | undefined;
}

export interface UploadSource {
  /** Writes the file to `path`. */
  send(path: string): Promise<Caption & { readonly purpose: Purpose }>;
  readonly isWaiting?: () => boolean;
}

export type Images = Awaited<ReturnType<typeof startImages>>;

/** Starts a gateway's image services. Close them after the gateway. */
export async function startImages(ports: ImagePorts, { media, mediaUrl }: ImageSettings, job?: StoreJob) {
  const { log, database, clock, random, metrics, siblings } = ports;
  const opened = media && (await openStorage(media, clock, job));
  const storage = opened && ports.health ? monitorStorage(opened, ports.health) : opened;
  const uploads = createUploads(database);
  const decoder = new Decoder(clock);
  const stopMeasuring = metrics.beforeScrape(async () => metrics.mediaWaiting.set(decoder.waiting));
  const uploadSlots = createSlots('uploads', { all: limits.uploadsAtOnceMax, each: limits.uploadsAtOncePerUserMax }, siblings);

  function requireStorage() {
    if (storage) return storage;
    throw new MediaError('media-unavailable', serverMessage('error.mediaDisabled'));
  }

  async function encodeAndStore(folder: string, owner: UserId, source: UploadSource): Promise<Image> {
    const path = join(folder, 'sent');
    const { purpose, ...caption } = await source.send(path);
    const stopTimer = metrics.mediaSeconds.startTimer();
    const { files, ...metadata } = await decoder.encode({ path, folder, crop: crops[purpose] }, source.isWaiting);
    const image = { id: Buffer.from(random.bytes(16)).toString('hex'), ...metadata, ...caption };
    // Insert the row first, so that a crash cannot leave files that the sweeper does not know about.
    await uploads.add(owner, purpose, image, files);
    try {
      for (const variant of variants) await requireStorage().store.put(`${image.id}.${variant}`, join(folder, variant));
    } catch (cause) {
      await uploads.discard(image.id);
      throw cause;
    }
    stopTimer();
    metrics.mediaBytes.inc(files.original.bytes + files.small.bytes);
    return image;
  }

  return {
    uploads,
    storage,
    requireStorage,
    // The namespace serves as the signing key: every node has it, clients never see it, and it survives the loss of PostgreSQL.
    signatures: createUrlSigner(log.namespace, clock),
    urlOf: (id: string, variant: Variant, publicUrl: string) => `${mediaUrl ?? publicUrl}/media/${id}/${variant}`,

    /**
     * Resolves once the image's files are stored.
     * @throws {MediaError}
     * @throws {MediaStoreUnavailable}
     */
    async upload(owner: UserId, source: UploadSource): Promise<Image> {
      const slot = await uploadSlots.take(owner);
      if (slot === 'all in use') throw new MediaError('media-unavailable');
      if (slot === 'own in use')
        throw new MediaError(
          'media-too-many-uploads',
          serverMessage('error.tooManyConcurrentUploads', { max: limits.uploadsAtOncePerUserMax }),
        );
      try {
        if ((await uploads.countUnused(owner)) >= limits.uploadsUnusedMax) throw new MediaError('media-too-many-uploads');
        return await requireStorage().withFolder((folder) => encodeAndStore(folder, owner, source));
      } finally {
        await uploadSlots.free(owner);
      }
    },

    /** Like `upload`, without the limits on concurrent and unused uploads. */
    uploadAsOperator: (owner: UserId, source: UploadSource) =>
      requireStorage().withFolder((folder) => encodeAndStore(folder, owner, source)),

    /** Validates a file as `upload` would, without storing it. */
    check: (source: UploadSource): Promise<void> =>
      requireStorage().withFolder(async (folder) => {
        const path = join(folder, 'sent');
        const { purpose } = await source.send(path);
        await decoder.encode({ path, folder, crop: crops[purpose] });
      }),

    async close(): Promise<void> {
      stopMeasuring();
      await decoder.close();
    },
  };
}
