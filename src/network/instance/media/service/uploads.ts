import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import type { Image } from '../../../model/values/image.ts';
import type { UploadSource } from '../intake.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { parseCaption, type CaptionInput } from '../caption.ts';
import type { Upload } from '../uploads.ts';

/**
 * Stores an image that the viewer uploads through any API.
 * @throws RATE_LIMITED
 * @throws {MediaError}
 * @throws {MediaStoreUnavailable}
 */
export async function uploadImage(context: Context, source: UploadSource): Promise<Image> {
  const { images, limitUpload, metrics } = context.services;
  const image = await limitUpload(context, () => images.upload(viewerOf(context), source));
  metrics.mediaUploads.inc({ outcome: 'taken' });
  return image;
}

/** Finds one of the viewer's uploads by its id, or by the start of its id. */
export async function getUpload(context: Context, idPrefix: string): Promise<Upload | undefined> {
  return context.services.images.uploads.findByPrefix(viewerOf(context), idPrefix);
}

/**
 * Replaces the alt text and focal point of an upload that is not in use.
 * @throws BAD_USER_INPUT
 */
export async function describeUpload(context: Context, upload: Upload, caption: CaptionInput): Promise<Upload> {
  const owner = viewerOf(context);
  if (upload.isShown) throw badUserInput('This image has already been posted. Edit the post to change its alt text.');
  const { description, focus } = parseCaption(caption);
  const image = { ...upload.picture, description, focus };
  await context.services.images.uploads.saveCaption(owner, image);
  return { ...upload, picture: image };
}

/** @throws BAD_USER_INPUT if the image has been posted. */
export async function deleteUpload(context: Context, { picture: image }: Upload): Promise<void> {
  if (await context.services.images.uploads.discardUnclaimed(viewerOf(context), image.id)) return;
  throw badUserInput('This image has already been posted. Delete the post to remove it.');
}

/** Saves the latest captions of a deleted post's images, so that the viewer can post them again. */
export async function keepForRedraft(context: Context, images: readonly Image[]): Promise<void> {
  const owner = viewerOf(context);
  await Promise.all(images.map((image) => context.services.images.uploads.saveCaption(owner, image)));
}
