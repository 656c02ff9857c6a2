import type { Context } from '../../../network/model/context.ts';
import { redraftSigningInput, imageUrl, type Attachment } from '../../../network/instance/media/urls.ts';
import type { Image } from '../../../network/model/values/image.ts';
import { hexToNumericId } from '../../../network/model/values/numeric-ids.ts';
import { mainFileOf, remoteUrlOf } from '../../../network/instance/media/clips/playback.ts';
import { allWithMeasurements } from '../../../network/instance/media/measured.ts';
import { when } from '../../../platform/maybe-promise.ts';
import type { Playback } from '../../../media/image.ts';
import type { PendingClip } from '../../../network/instance/media/clips/transcodes.ts';

/** Pixels on the longer side of `Media.previewUrl`. */
const previewSideMax = 640;

/** Use this wherever the files can be remote. */
export function toAttachments(images: readonly Attachment[], context: Context) {
  return when(allWithMeasurements(context, images), (measured) => measured.map((image) => toAttachment(image, context)));
}

export function toAttachment(image: Attachment, context: Context) {
  const { id, width, height, description = null, focus = { x: 0, y: 0 }, blurhash, playback } = image;
  const shrunk = (side: number) => Math.max(1, Math.round(side * Math.min(1, previewSideMax / Math.max(width, height))));
  return {
    id: hexToNumericId(id),
    type: typeOf(image),
    url: imageUrl(context, image, mainFileOf(image)),
    preview_url: imageUrl(context, image, 'small'),
    remote_url: remoteUrlOf(image),
    meta: {
      ...(!image.isSizeUnknown && { original: sizeOf(width, height), small: sizeOf(shrunk(width), shrunk(height)) }),
      focus,
      ...(playback && clipMeta(image, playback)),
    },
    description,
    blurhash,
  };
}

/** Apps show `unknown` as a link to `remote_url`. Animated images have the type `image`, because `gifv` means a video file. */
function typeOf({ playback, loops, isUnplayable }: Attachment): string {
  if (isUnplayable) return 'unknown';
  return loops ? 'gifv' : (playback?.type ?? 'image');
}

function clipMeta({ width, height, isSizeUnknown }: Attachment, { type, durationMs, frameRate }: Playback) {
  if (durationMs === 0) return {};
  const duration = durationMs / 1_000;
  const common = { duration, length: new Date(durationMs).toISOString().slice(12, 22) };
  if (frameRate === undefined)
    return { ...common, original: { ...(type === 'video' && !isSizeUnknown && sizeOf(width, height)), duration } };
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
