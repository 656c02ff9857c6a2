import type { Context } from '../../../network/model/context.ts';
import { redraftSigningInput, imageUrl, type Attachment } from '../../../network/instance/media/urls.ts';
import type { Image } from '../../../network/model/image.ts';
import { hexToNumericId } from '../../../network/model/numeric-ids.ts';
import { mainFileOf } from '../../../network/instance/media/clips/playback.ts';
import type { Playback } from '../../../media/image.ts';
import type { PendingClip } from '../../../network/instance/media/clips/transcodes.ts';

/** Pixels on the longer side of `Media.previewUrl`. */
const previewSideMax = 640;

export function toAttachment(image: Attachment, context: Context) {
  const { id, width, height, description = null, focus = { x: 0, y: 0 }, blurhash, playback } = image;
  const shrunk = (side: number) => Math.max(1, Math.round(side * Math.min(1, previewSideMax / Math.max(width, height))));
  return {
    id: hexToNumericId(id),
    // Animated images have the type `image`, because `gifv` means a video file.
    type: playback?.type ?? 'image',
    url: imageUrl(context, image, mainFileOf(image)),
    preview_url: imageUrl(context, image, 'small'),
    remote_url: image.source ?? null,
    meta: {
      original: sizeOf(width, height),
      small: sizeOf(shrunk(width), shrunk(height)),
      focus,
      ...(playback && clipMeta(image, playback)),
    },
    description,
    blurhash,
  };
}

function clipMeta({ width, height }: Image, { durationMs, frameRate }: Playback) {
  const duration = durationMs / 1_000;
  const common = { duration, length: new Date(durationMs).toISOString().slice(12, 22) };
  if (frameRate === undefined) return { ...common, original: { duration } };
  const fraction = Number.isInteger(frameRate) ? `${frameRate}/1` : `${Math.round(frameRate * 1_000)}/1000`;
  return { ...common, fps: Math.round(frameRate), original: { ...sizeOf(width, height), duration, frame_rate: fraction } };
}

/** Apps poll until `url` is set. */
export function toPendingAttachment({ id, type, caption }: PendingClip) {
  const { description = null, focus = { x: 0, y: 0 } } = caption;
  return { id: hexToNumericId(id), type, url: null, preview_url: null, remote_url: null, meta: { focus }, description, blurhash: null };
}

/** Returns an attachment with signed URLs for the owner of a deleted post. The image's other URLs stop working when the post is deleted. */
export function toRedraftAttachment(image: Image, context: Context) {
  const attachment = toAttachment(image, context);
  const query = `?signature=${context.services.images.signatures.sign(redraftSigningInput(image.id))}`;
  const withSignature = (url: string): string => url.split('?')[0] + query;
  return { ...attachment, url: withSignature(attachment.url), preview_url: withSignature(attachment.preview_url) };
}

const sizeOf = (width: number, height: number) => ({ width, height, size: `${width}x${height}`, aspect: width / height });
