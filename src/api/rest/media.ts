import { limits } from '../../config/limits.ts';
import { imageUrl, type Attachment } from '../../network/instance/media/urls.ts';
import type { Context } from '../../network/model/context.ts';
import { formatPlayback } from '../../network/instance/media/clips/playback.ts';

// All clients upload files to `POST /media`. The REST API only documents that route, and formats images the same way.

export function formatMedia(context: Context, image: Attachment): object {
  const { id, width, height, animated, description = null, focus = null, blurhash } = image;
  const url = imageUrl(context, image, 'original');
  const previewUrl = imageUrl(context, image, 'small');
  const playback = formatPlayback(image, (name) => imageUrl(context, image, name));
  return { id, url, previewUrl, width, height, animated, description, focus, blurhash, ...(playback && { playback }) };
}

export const mediaExample = {
  id: '9b1f…',
  url: 'https://example.org/media/9b1f…/original',
  previewUrl: 'https://example.org/media/9b1f…/small',
  width: 1600,
  height: 1200,
  animated: false,
  description: 'Starlings at dusk',
  focus: { x: 0, y: 0.5 },
  blurhash: 'UBL_:r…',
  playback: { type: 'VIDEO', url: 'https://example.org/media/9b1f…/original.mp4', seconds: 12.5 },
};

export const upload = {
  description:
    'Uploads an image, a video or an audio file. Only the last two have "playback". If transcoding takes long, the status is 202: poll GET /media/ID until it is 200. To attach it, pass its id in "media_ids" to POST /rest/tweet within a day.',
  fields: {
    file: {
      type: 'string',
      format: 'binary',
      description: `JPEG, PNG, WebP, GIF or AVIF, up to ${limits.mediaBytesMax / 2 ** 20} MiB. If the site has ffmpeg, also video or audio, up to ${limits.clipBytesMax / 2 ** 20} MiB.`,
    },
    description: { type: 'string', description: 'Alt text for people who cannot see the image.' },
    focus: {
      type: 'string',
      description: 'The focal point to keep visible when cropping, as "x,y". Each value is from -1 (left, bottom) to 1.',
    },
  },
  errorExample: { error: { code: 'media-unreadable', message: 'This file is not an image, …' } },
};
