import { playableExtensions } from '../../../../media/clips/playable.ts';
import type { FileName } from '../../../../media/image.ts';
import type { Image } from '../../../model/values/image.ts';
import { splitSource } from '../../../model/values/remote-file.ts';

/** The file to show or play: the full-size image, or the clip. An upload is always an MP4. */
export function mainFileOf({ playback, source = '' }: Image): FileName {
  if (playback === undefined) return 'original';
  const [extensions, path] = [playableExtensions[playback.type], splitSource(source).url.split('?', 1)[0]!.toLowerCase()];
  return `original.${extensions.find((extension) => path.endsWith(`.${extension}`)) ?? extensions[0]}`;
}

/** Where a client expects the full-size image of a clip, it gets the poster. */
export function withPoster({ playback }: Pick<Image, 'playback'>, name: FileName): FileName {
  return playback && name === 'original' ? 'small' : name;
}

/** The file on its own server, or null for an upload. */
export const remoteUrlOf = ({ source }: Image): string | null => (source === undefined ? null : splitSource(source).url);

/** The `playback` field of GraphQL, REST and upload responses. It is null for an image. */
export function formatPlayback(image: Image, urlOf: (name: FileName) => string) {
  if (image.playback === undefined) return null;
  const { type, durationMs } = image.playback;
  return { type: type === 'video' ? 'VIDEO' : 'AUDIO', url: urlOf(mainFileOf(image)), seconds: durationMs / 1_000 } as const;
}
