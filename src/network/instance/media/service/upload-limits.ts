import { limits } from '../../../../config/limits.ts';
import { audioTypes, videoTypes } from '../../../../media/clips/formats.ts';
import type { Context } from '../../../model/context.ts';

export interface FileLimits {
  readonly mimeTypes: readonly string[];
  readonly bytesMax: number;
  readonly secondsMax: number | null;
}

export interface UploadLimits {
  readonly image: FileLimits;
  /** Both are null without ffmpeg. */
  readonly video: FileLimits | null;
  readonly audio: FileLimits | null;
}

const imageTypes = ['image/jpeg', 'image/png', 'image/webp', 'image/gif', 'image/avif'];

/** Describes the files that this gateway accepts. */
export async function getUploadLimits({ services: { images } }: Context): Promise<UploadLimits> {
  const image = { mimeTypes: imageTypes, bytesMax: limits.mediaBytesMax, secondsMax: null };
  if (!images.storage || !(await images.acceptsClips())) return { image, video: null, audio: null };
  return {
    image,
    video: { mimeTypes: videoTypes, bytesMax: limits.clipBytesMax, secondsMax: limits.videoDurationMsMax / 1_000 },
    audio: { mimeTypes: audioTypes, bytesMax: limits.clipBytesMax, secondsMax: limits.audioDurationMsMax / 1_000 },
  };
}
