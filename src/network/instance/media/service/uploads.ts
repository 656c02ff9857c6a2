import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import type { Image } from '../../../model/image.ts';
import type { Sender } from '../pictures.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import type { Result } from '../../../model/result.ts';
import { parseCaption } from '../caption.ts';
import type { CaptionInput } from '../caption.ts';
import type { Upload } from '../uploads.ts';

/** Stores a picture that the viewer sends through any API. @throws RATE_LIMITED @throws {MediaRefused} @throws {MediaStoreUnavailable} */
export async function uploadPicture(context: Context, sender: Sender): Promise<Image> {
  const { pictures, limitUpload, metrics } = context.services;
  const picture = await limitUpload(context, () => pictures.take(viewerOf(context), sender));
  metrics.mediaUploads.inc({ outcome: 'taken' });
  return picture;
}

/** Finds one of the viewer's uploads by its id, or by the start of its id. */
export async function getUpload(context: Context, idPrefix: string): Promise<Upload | undefined> {
  return context.services.pictures.uploads.findByPrefix(viewerOf(context), idPrefix);
}

/** Replaces the description and focus of an upload that is not in use. @throws BAD_USER_INPUT */
export async function describeUpload(context: Context, upload: Upload, caption: CaptionInput): Promise<Result<Upload>> {
  const owner = viewerOf(context);
  if (upload.isShown) throw badUserInput('This picture was posted. Edit the post to describe it anew.');
  const { description, focus } = parseCaption(caption);
  const picture = { ...upload.picture, description, focus };
  await context.services.pictures.uploads.saveCaption(owner, picture);
  return { ok: true, ...upload, picture };
}

/** @throws BAD_USER_INPUT if the picture has been posted. */
export async function deleteUpload(context: Context, { picture }: Upload): Promise<Result> {
  if (await context.services.pictures.uploads.discardUnclaimed(viewerOf(context), picture.id)) return { ok: true };
  throw badUserInput('This picture was posted. It goes with its post.');
}

/** Saves the latest captions of a deleted post's pictures, so that the viewer can post them again. */
export async function keepForRedraft(context: Context, pictures: readonly Image[]): Promise<void> {
  const owner = viewerOf(context);
  await Promise.all(pictures.map((picture) => context.services.pictures.uploads.saveCaption(owner, picture)));
}
