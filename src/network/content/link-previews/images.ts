import { writeFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import type { UserId } from '../../../events/ids.ts';
import { MediaError } from '../../../media/image.ts';
import type { Images } from '../../instance/media/images.ts';
import type { Image } from '../../model/values/image.ts';

/**
 * Encodes the file as an upload of the post's author, so it is protected, backed up and deleted like an attachment. Returns undefined if it
 * is not a usable image, or if this site stores no media. Returns null if the author's storage quota is full.
 * @throws {MediaStoreUnavailable}
 */
export async function storeImage(
  images: Images,
  owner: UserId,
  file: Buffer,
  altText: string | undefined,
): Promise<Image | null | undefined> {
  try {
    return await images.uploadAsOperator(owner, {
      async send(path) {
        await writeFile(path, file);
        return { purpose: 'post', ...(altText && { description: altText }) };
      },
    });
  } catch (error) {
    if (error instanceof MediaError) return error.code === 'media-quota-exceeded' ? null : undefined;
    throw error;
  }
}

/**
 * Each post needs its own copy, because access to an image depends on its post and its owner. Returns undefined if the file is gone.
 * @throws {MediaStoreUnavailable}
 */
export async function copyImage(images: Images, owner: UserId, { id, description }: Image): Promise<Image | null | undefined> {
  const file = await images.storage?.store.open(`${id}.original`);
  return file && storeImage(images, owner, await buffer(file.body), description);
}
