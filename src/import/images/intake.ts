import { createReadStream } from 'node:fs';
import type { UserId } from '../../events/ids.ts';
import { createMetrics } from '../../platform/metrics.ts';
import { live } from '../../network/model/sql/live-schema.ts';
import type { Caption, Image, Purpose } from '../../network/model/values/image.ts';
import { type ImagePorts, startImages } from '../../network/instance/media/images.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import type { Config } from '../../config/config.ts';
import { plainArray } from '../../projections/postgres/database.ts';
import type { InputFile } from '../text/input-file.ts';
import type { UploadSource } from '../../network/instance/media/intake.ts';
import { saveUpload } from '../../media/save-upload.ts';

/** The node services that an import uses to validate and store images. */
export interface ImageUploader {
  /** Returns which of these posts were ever created, and whether they had images. */
  findExistingPosts(ids: readonly PostId[]): Promise<readonly { readonly id: PostId; readonly hasImages: boolean }[]>;
  /**
   * Validates an image without storing it.
   * @throws {MediaError}
   */
  check(file: InputFile): Promise<void>;
  /**
   * Stores an image, so that a command can attach it.
   * @throws {MediaError}
   * @throws {MediaStoreUnavailable}
   */
  upload(owner: UserId, file: InputFile, caption: Caption, purpose?: Purpose): Promise<Image>;
  close(): Promise<void>;
}

/**
 * Returns undefined if the node has no media store. The uploader has its own decoder process, so that it does not delay users'
 * uploads.
 */
export async function openUploader(
  ports: Pick<ImagePorts, 'log' | 'database' | 'clock' | 'random' | 'logger'>,
  { media, ffmpeg }: Pick<Config, 'media' | 'ffmpeg'>,
  signal: AbortSignal,
  storageQuotaMb?: number,
): Promise<ImageUploader | undefined> {
  if (media === undefined) return undefined;
  const { log, database, clock, random, logger } = ports;
  // Use a separate registry, because the node's metrics describe the gateway's decoder.
  const images = await startImages(
    { log, database, clock, random, logger, metrics: createMetrics() },
    { media, ffmpeg, storageQuotaMb },
    { signal },
  );
  return {
    findExistingPosts: (ids) =>
      database.query({
        text: `select post_id as id, exists (select from ${live}.picture_uses where shown_by = post_id) as "hasImages"
          from ${live}.entries where post_id = any($1::uuid[]) and not reposted`,
        values: [plainArray(ids)],
      }),
    check: (file) => images.check(toUploadSource(file, {})),
    async upload(owner, file, caption, purpose) {
      const image = await images.uploadAsOperator(owner, toUploadSource(file, caption, purpose));
      await images.uploads.claim(owner, image.id);
      return image;
    },
    close: () => images.close(),
  };
}

function toUploadSource(file: InputFile, caption: Caption, purpose: Purpose = 'post'): UploadSource {
  return {
    async send(to, admitClip) {
      await saveUpload(readChunks(file), to, admitClip);
      return { purpose, ...caption };
    },
  };
}

async function* readChunks(file: InputFile): AsyncGenerator<Buffer> {
  yield* typeof file === 'string' ? createReadStream(file) : file.read();
}
