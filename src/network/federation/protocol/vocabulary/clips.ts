import { playableExtensions, playableMediaType } from '../../../../media/clips/playable.ts';
import type { Playback } from '../../../../media/image.ts';
import type { Image } from '../../../model/values/image.ts';
import { joinSource } from '../../../model/values/remote-file.ts';
import { documentOf, stringOf, uriOf, type Document } from '../document.ts';
import { describeFile, mediaTypeOf, readFileUrl } from './images.ts';

/**
 * Reads a video or audio attachment, unless browsers cannot play its format. Mastodon states the size and the duration, and a poster only
 * for audio with cover art or if the author chose one. GoToSocial states none of them. Neither says whether a video has sound.
 */
export function readClip(attachment: Document, shownBy: string): Image | undefined {
  const url = readFileUrl(attachment);
  const type = url === undefined ? undefined : readType(attachment, url);
  if (url === undefined || type === undefined) return undefined;
  const icon = documentOf(attachment['icon']);
  const source = joinSource(url, icon ? readFileUrl(icon) : uriOf(attachment['icon']));
  return { ...describeFile(attachment, source, shownBy), playback: { type, durationMs: readDurationMs(attachment['duration']) } };
}

function readType(attachment: Document, url: string): Playback['type'] | undefined {
  const mediaType = mediaTypeOf(attachment).toLowerCase();
  if (mediaType !== '') return playableMediaType.test(mediaType) ? (mediaType.startsWith('video') ? 'video' : 'audio') : undefined;
  const path = new URL(url).pathname.toLowerCase();
  return (['video', 'audio'] as const).find((type) => playableExtensions[type].some((extension) => path.endsWith(`.${extension}`)));
}

/** Returns 0 unless the value is a duration such as `PT1M30.5S`. */
function readDurationMs(value: unknown): number {
  const [, hours = 0, minutes = 0, seconds = 0] =
    /^PT(?:(\d{1,2})H)?(?:(\d{1,4})M)?(?:(\d{1,6}(?:\.\d+)?)S)?$/.exec(stringOf(value) ?? '') ?? [];
  return Math.round(1_000 * (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds)));
}
