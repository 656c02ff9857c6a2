import type { EventLog } from '../../../events/event-log.ts';
import type { UserId } from '../../../events/ids.ts';
import { createSlots } from '../../../gateway/siblings.ts';
import { limits } from '../../../config/limits.ts';
import { createUrlSigner } from '../../../media/signed-urls.ts';
import { MediaError, type FileName } from '../../../media/image.ts';
import { openStorage } from '../../../media/storage.ts';
import type { StoreAddress } from '../../../config/addresses/media-store.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { LongOperation } from '../../../media/store/media-store.ts';
import type { DependencyHealth } from '../health/health.ts';
import { monitorStorage } from '../health/storage.ts';
import { createAvatarDrawer } from './generated-avatars.ts';
import { createIntake, type IntakePorts, type IntakeSettings, type UploadSource } from './intake.ts';
import { createServedFileCheck } from './check-served.ts';

export interface ImagePorts extends IntakePorts {
  readonly log: Pick<EventLog, 'namespace'>;
  /** CLI commands omit this, because they report failures directly. */
  readonly health?: DependencyHealth;
}

interface ImageSettings extends IntakeSettings {
  /** Uploads are rejected if this is not set. */
  readonly media?: StoreAddress | undefined;
  readonly mediaUrl?: string | undefined;
}

export type Images = Awaited<ReturnType<typeof startImages>>;

/** Starts a gateway's image services. Close them after the gateway. */
export async function startImages(ports: ImagePorts, settings: ImageSettings, job?: LongOperation) {
  const { media, mediaUrl } = settings;
  const { log, clock, siblings } = ports;
  const opened = media && (await openStorage(media, clock, job));
  const storage = opened && ports.health ? monitorStorage(opened, ports.health) : opened;
  const intake = createIntake(ports, requireStorage, settings, job?.signal);
  const uploadSlots = createSlots('uploads', { all: limits.uploadsAtOnceMax, each: limits.uploadsAtOncePerUserMax }, siblings);

  function requireStorage() {
    if (storage) return storage;
    throw new MediaError('media-unavailable', serverMessage('error.mediaDisabled'));
  }

  async function withinLimits<T>(owner: UserId, upload: () => Promise<T>): Promise<T> {
    const slot = await uploadSlots.take(owner);
    if (slot === 'all in use') throw new MediaError('media-unavailable');
    if (slot === 'own in use')
      throw new MediaError(
        'media-too-many-uploads',
        serverMessage('error.tooManyConcurrentUploads', { max: limits.uploadsAtOncePerUserMax }),
      );
    try {
      // The stored size is known only after encoding, which a user without any room is spared.
      await intake.quota.requireRoom(owner, 1);
      const unused = await intake.uploads.measureUnused(owner);
      if (unused.count >= limits.uploadsUnusedMax) throw new MediaError('media-too-many-uploads');
      if (unused.bytes >= limits.uploadsUnusedBytesMax)
        throw new MediaError('media-too-many-uploads', serverMessage('error.unusedUploadsTooLarge'));
      return await upload();
    } finally {
      await uploadSlots.free(owner);
    }
  }

  return {
    ...intake,
    storage,
    requireStorage,
    checkServed: createServedFileCheck(ports.database),
    drawAvatar: createAvatarDrawer(intake.draw),
    // The namespace serves as the signing key: every node has it, clients never see it, and it survives the loss of PostgreSQL.
    signatures: createUrlSigner(log.namespace, clock),
    urlOf: (id: string, variant: FileName, publicUrl: string) => `${mediaUrl ?? publicUrl}/media/${id}/${variant}`,

    /**
     * Resolves once the image's files are stored.
     * @throws {MediaError}
     * @throws {MediaStoreUnavailable}
     */
    upload: (owner: UserId, source: UploadSource) => withinLimits(owner, () => intake.upload(owner, source)),

    /** Like `upload`, but transcodes a video or audio file in the background. */
    startUpload: (owner: UserId, source: UploadSource) => withinLimits(owner, () => intake.startUpload(owner, source)),

    /** Like `upload`, without the limits on concurrent and unused uploads. */
    uploadAsOperator: intake.upload,
  };
}
