import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import type { Picture } from '../../../model/picture.ts';
import type { Sender } from '../pictures.ts';

/** Stores a picture that the viewer sends through any API. @throws RATE_LIMITED @throws {MediaRefused} @throws {MediaStoreUnavailable} */
export async function takeUpload(context: Context, sender: Sender): Promise<Picture> {
  const { pictures, limitUpload, metrics } = context.services;
  const picture = await limitUpload(context, () => pictures.take(viewerOf(context), sender));
  metrics.mediaUploads.inc({ outcome: 'taken' });
  return picture;
}
