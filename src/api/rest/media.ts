import { limits } from '../../config/limits.ts';
import { imageUrl } from '../../network/instance/media/urls.ts';
import type { Attachment } from '../../network/instance/media/urls.ts';
import type { Context } from '../../network/model/context.ts';

// All clients upload files to `POST /media`. The REST API only documents that route, and formats pictures the same way.

export function formatMedia(context: Context, picture: Attachment): object {
  const { id, width, height, animated, description = null, focus = null, blurhash } = picture;
  const url = imageUrl(context, picture, 'original');
  const previewUrl = imageUrl(context, picture, 'small');
  return { id, url, previewUrl, width, height, animated, description, focus, blurhash };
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
};

export const upload = {
  description: 'Takes a picture. Within a day, give its id to POST /rest/tweet as "media_ids".',
  fields: {
    file: { type: 'string', format: 'binary', description: `JPEG, PNG, WebP, GIF or AVIF, up to ${limits.mediaBytesMax / 2 ** 20} MiB.` },
    description: { type: 'string', description: 'For those who cannot see it.' },
    focus: { type: 'string', description: 'What stays in sight when it is cropped: "x,y", from -1 (left, bottom) to 1.' },
  },
  errorExample: { error: { code: 'media-unreadable', message: 'This file is no picture, …' } },
};
