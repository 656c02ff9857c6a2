import type { Context } from '../../../network/model/context.ts';
import { forRedraft, imageUrl } from '../../../network/instance/media/urls.ts';
import type { Image } from '../../../network/model/image.ts';
import { numberOfHex } from '../../../network/model/numeric-ids.ts';
import type { Attachment } from '../../../network/instance/media/urls.ts';

/** Pixels on the longer side of `Media.previewUrl`. */
const previewSideMax = 640;

export function attachmentOf(picture: Attachment, context: Context) {
  const { id, width, height, description = null, focus = { x: 0, y: 0 }, blurhash } = picture;
  const shrunk = (side: number) => Math.max(1, Math.round(side * Math.min(1, previewSideMax / Math.max(width, height))));
  return {
    id: numberOfHex(id),
    // Also one that moves: `gifv` would be a video.
    type: 'image',
    url: imageUrl(context, picture, 'original'),
    preview_url: imageUrl(context, picture, 'small'),
    remote_url: null,
    meta: { original: sizeOf(width, height), small: sizeOf(shrunk(width), shrunk(height)), focus },
    description,
    blurhash,
  };
}

/** For the owner of a picture whose post was deleted. Every link that readers were given has stopped working by then. */
export function redraftAttachmentOf(picture: Image, context: Context) {
  const attachment = attachmentOf(picture, context);
  const query = `?signature=${context.services.images.signatures.sign(forRedraft(picture.id))}`;
  return { ...attachment, url: attachment.url + query, preview_url: attachment.preview_url + query };
}

const sizeOf = (width: number, height: number) => ({ width, height, size: `${width}x${height}`, aspect: width / height });
