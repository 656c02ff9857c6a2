import { limits } from '../../config/limits.ts';
import type { Probed } from './probe.ts';

// The numbers are rounded up from the peak memory of ffmpeg with our options.

/** ffmpeg itself. */
const baseBytes = 48 * 2 ** 20;
/** Drawing the poster of a small video or an audio file takes more than transcoding it. */
const bytesMin = 128 * 2 ** 20;
const encoderBytesPerPixel = 105;
/** Reference frames, and those that are on their way to the scaler. */
const decodedFramesHeld = 11;

/** Estimates the peak memory that transcoding needs. */
export function estimateClipBytes({ video }: Pick<Probed, 'video'>): number {
  if (video === undefined) return bytesMin;
  const pixels = video.width * video.height || limits.videoPixelsKept;
  const storedPixels = Math.min(pixels, video.hdr ? limits.videoHdrPixelsKept : limits.videoPixelsKept);
  // Tone mapping holds frames of floating-point numbers.
  const encoding = storedPixels * encoderBytesPerPixel * (video.hdr ? 1.3 : 1);
  return Math.ceil(Math.max(bytesMin, baseBytes + encoding + pixels * video.bytesPerPixel * decodedFramesHeld));
}
