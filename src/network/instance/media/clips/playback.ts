import type { FileName } from '../../../../media/image.ts';
import type { Image } from '../../../model/image.ts';

/** The file to show or play: the full-size image, or the MP4. */
export function mainFileOf({ playback }: Image): FileName {
  if (playback === undefined) return 'original';
  return playback.type === 'video' ? 'original.mp4' : 'original.m4a';
}

/** Where a client expects the full-size image of a clip, it gets the poster. */
export function withPoster({ playback }: Pick<Image, 'playback'>, name: FileName): FileName {
  return playback && name === 'original' ? 'small' : name;
}

/** The `playback` field of GraphQL, REST and upload responses. It is null for an image. */
export function formatPlayback(image: Image, urlOf: (name: FileName) => string) {
  if (image.playback === undefined) return null;
  const { type, durationMs } = image.playback;
  return { type: type === 'video' ? 'VIDEO' : 'AUDIO', url: urlOf(mainFileOf(image)), seconds: durationMs / 1_000 } as const;
}
