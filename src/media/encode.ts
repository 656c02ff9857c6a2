import { encode as blurhashOf } from 'blurhash';
import sharp from 'sharp';
import type { Metadata } from 'sharp';
import { limits } from '../limits.ts';
import { MediaRefused } from './picture.ts';
import type { Size } from './picture.ts';

/** Pixels of the longer side: of a preview, and the most that WebP can hold. */
const smallSide = 640;
const sideMax = 16_383;

// By itself libvips reads SVG, TIFF and more.
sharp.block({ operation: ['VipsForeignLoad'] });
sharp.unblock({ operation: ['Jpeg', 'Png', 'Webp', 'Nsgif', 'Heif'].map((format) => `VipsForeignLoad${format}`) });
sharp.cache(false);
sharp.concurrency(1);

/**
 * Makes new files of the pixels alone: upright, in sRGB, without metadata. `crop`: a still picture of exactly this size.
 * @throws {MediaRefused}, and whatever libvips says of a file that it cannot read.
 */
export async function encode(path: string, crop: Size | undefined) {
  const header = await sharp(path, { limitInputPixels: false, failOn: 'error' }).metadata();
  const animated = crop === undefined && header.format !== 'heif' && (header.pages ?? 1) > 1;
  checkHeader(header, animated);
  const { width, height } = crop ?? sizeWithinLimits(animated ? header : header.autoOrient);

  // Not on warnings, which good photos of some phones cause. Frames cannot be turned.
  const pixels = sharp(path, { animated, autoOrient: !animated, failOn: 'error', limitInputPixels: limits.mediaPixelsMax });
  pixels.resize(width, height, { fit: crop ? 'cover' : 'fill' });
  const original = await (animated || header.hasAlpha ? pixels.webp({ quality: 85, effort: 2 }) : pixels.jpeg({ quality: 82 })).toBuffer();
  const preview = scaled({ width, height }, smallSide / Math.max(width, height));
  const small = await sharp(original)
    .resize({ ...preview, fit: 'fill' })
    .webp({ effort: 2 })
    .toBuffer();
  const tiny = await sharp(small).resize(32, 32, { fit: 'fill' }).flatten({ background: 'white' }).ensureAlpha().raw().toBuffer();
  return { width, height, animated, blurhash: blurhashOf(new Uint8ClampedArray(tiny), 32, 32, 4, 4), original, small };
}

/** Before any pixel is read: a file of some kilobytes can unfold to gigabytes. */
function checkHeader({ format, compression, width, height, isProgressive, pages = 1 }: Metadata, animated: boolean): void {
  // The header of HEIC can be read, its pixels cannot.
  if (format === 'heif' && compression !== 'av1') throw new MediaRefused('media-type-unsupported');
  const pixelsMax = isProgressive || format === 'heif' ? limits.mediaProgressivePixelsMax : limits.mediaPixelsMax;
  if (width * height > pixelsMax) throw new MediaRefused('media-too-large');
  if (animated && (pages > limits.mediaFramesMax || pages * width * height > limits.mediaFramePixelsMax))
    throw new MediaRefused('media-too-long');
}

function sizeWithinLimits({ width, height }: Size): Size {
  return scaled({ width, height }, Math.min(Math.sqrt(limits.mediaPixelsKept / (width * height)), sideMax / Math.max(width, height)));
}

/** Never larger. */
function scaled({ width, height }: Size, factor: number): Size {
  const scale = (side: number) => Math.max(1, Math.round(side * Math.min(1, factor)));
  return { width: scale(width), height: scale(height) };
}
