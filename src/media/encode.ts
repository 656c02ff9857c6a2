import { readFile } from 'node:fs/promises';
import { decode as pixelsOfBlurhash, encode as blurhashOf } from 'blurhash';
import sharp, { type Metadata, type Sharp, type WebpOptions } from 'sharp';
import { limits } from '../config/limits.ts';
import { serverMessage } from '../i18n/server-message.ts';
import { composeApng, parseApng, type Apng } from './apng.ts';
import { MediaError, type Crop, type Encoded, type Size } from './image.ts';
import { estimateImageBytes, type Plan } from './image-memory.ts';
import { unreadableFileError } from './unreadable.ts';

/** The maximum length of the longer side, in pixels. The first is for previews, and the second is WebP's limit. */
const smallSide = 640;
const sideMax = 16_383;

/** A lossless file is kept if it is this small, or at most this many times as large as the lossy one. */
const smallFileBytes = 64 * 1024;
const losslessGrowthMax = 2;

interface EncodedFiles extends Omit<Encoded, 'files'> {
  readonly original: Buffer;
  readonly small: Buffer;
}

// Allow only these formats. By default, libvips also loads SVG, TIFF and others.
sharp.block({ operation: ['VipsForeignLoad'] });
sharp.unblock({ operation: ['Jpeg', 'Png', 'Webp', 'Nsgif', 'Heif'].map((format) => `VipsForeignLoad${format}`) });
sharp.cache(false);
sharp.concurrency(1);

/**
 * Re-encodes an image from its pixels: auto-rotated, in sRGB and without metadata. `crop` produces a still image.
 * @throws {MediaError}
 */
export function encode(path: string, crop: Crop | undefined, pixelsPerByteMax?: number): Promise<EncodedFiles> {
  return withFile(path, async (file) => reencode(file, crop, await planEncoding(file, crop, pixelsPerByteMax)));
}

/**
 * Checks the header, and estimates how many bytes of memory `encode` needs. It decodes no pixels.
 * @throws {MediaError}
 */
export function measure(path: string, crop: Crop | undefined, pixelsPerByteMax?: number): Promise<number> {
  return withFile(path, async (file) => estimateImageBytes(await planEncoding(file, crop, pixelsPerByteMax)));
}

async function withFile<Result>(path: string, work: (file: Buffer) => Promise<Result>): Promise<Result> {
  const file = await readFile(path);
  return work(file).catch((error: unknown) => {
    throw error instanceof MediaError ? error : unreadableFileError(file);
  });
}

/** Returns a JPEG of at most the size of a preview. */
export function drawBlurhash(blurhash: string, size: Size): Promise<Buffer> {
  return sharp(pixelsOfBlurhash(blurhash, 32, 32), { raw: { width: 32, height: 32, channels: 4 } })
    .resize({ ...scaled(size, smallSide / Math.max(size.width, size.height)), fit: 'fill' })
    .jpeg()
    .toBuffer();
}

/** Renders an SVG that Starling wrote as a PNG. No other image may be decoded meanwhile, because an upload must never reach the SVG loader. */
export async function drawSvg(svg: string): Promise<Buffer> {
  const loader = { operation: ['VipsForeignLoadSvg'] };
  sharp.unblock(loader);
  try {
    return await sharp(Buffer.from(svg)).png().toBuffer();
  } finally {
    sharp.block(loader);
  }
}

type FullPlan = Plan & { readonly header: Metadata; readonly apng: Apng | undefined };

async function planEncoding(
  file: Buffer,
  crop: Crop | undefined,
  pixelsPerByteMax: number = limits.mediaPixelsPerByteMax,
): Promise<FullPlan> {
  const header = await sharp(file, { limitInputPixels: false, failOn: 'error' }).metadata();
  const apng = crop === undefined && header.format === 'png' ? parseApng(file, limits.mediaFramesMax) : undefined;
  const frames = crop || header.format === 'heif' ? 1 : (apng?.frames.length ?? header.pages ?? 1);
  checkHeader(header, frames, file.length * pixelsPerByteMax);
  const stored = storedSizeOf(frames > 1 ? header : header.autoOrient, crop);
  const isGraphic = frames <= 1 && looksLikeGraphic(file, header);
  return { header, fileBytes: file.length, frames, apng, isApng: apng !== undefined, isGraphic, stored };
}

async function reencode(
  file: Buffer,
  crop: Crop | undefined,
  { header, frames, apng, isGraphic, stored }: FullPlan,
): Promise<EncodedFiles> {
  const { width, height } = stored;
  const animated = frames > 1;
  // Warnings are ignored, because valid photos from some phones trigger them. Animations cannot be auto-rotated.
  const pixels = apng
    ? await decodeApng(apng)
    : sharp(file, { animated, autoOrient: !animated, failOn: 'error', limitInputPixels: limits.mediaPixelsMax });
  pixels.resize(width, height, { fit: crop ? 'cover' : 'fill' });
  if (animated || header.hasAlpha) pixels.webp({ quality: 85, effort: 2, smartSubsample: isGraphic, ...(apng && timingOf(apng)) });
  else pixels.jpeg({ quality: 82, chromaSubsampling: isGraphic ? '4:4:4' : '4:2:0' });
  const original = await compress(pixels, isGraphic);

  const preview = crop?.keepsShape
    ? sharp(original).resize(crop.width, crop.height, { fit: 'contain', background: 'transparent' })
    : sharp(original).resize({ ...scaled({ width, height }, smallSide / Math.max(width, height)), fit: 'fill' });
  const small = await compress(preview.webp({ effort: 2, smartSubsample: isGraphic }), isGraphic);
  const tiny = await sharp(small).resize(32, 32, { fit: 'fill' }).flatten({ background: 'white' }).ensureAlpha().raw().toBuffer();
  return { width, height, animated, blurhash: blurhashOf(new Uint8ClampedArray(tiny), 32, 32, 4, 4), original, small };
}

/** Screenshots and drawings come in lossless formats and compress well there. Lossy compression would smear their colored text. */
function looksLikeGraphic(file: Buffer, { format, width, height }: Metadata): boolean {
  const isLossless = format === 'png' || format === 'gif' || (format === 'webp' && file.toString('latin1', 12, 16) === 'VP8L');
  return isLossless && file.length <= Math.max(smallFileBytes, width * height);
}

async function compress(pixels: Sharp, triesLossless: boolean): Promise<Buffer> {
  if (!triesLossless) return pixels.toBuffer();
  const lossless = await pixels.clone().webp({ lossless: true, quality: 25, effort: 1 }).toBuffer();
  if (lossless.length <= smallFileBytes) return lossless;
  const lossy = await pixels.toBuffer();
  return lossless.length <= losslessGrowthMax * lossy.length ? lossless : lossy;
}

async function decodeApng(apng: Apng): Promise<Sharp> {
  const { width, height, frames } = apng;
  const pages = await composeApng(apng, (png) => sharp(png, { failOn: 'error' }).toColourspace('srgb').ensureAlpha().raw().toBuffer());
  return sharp(pages, { animated: true, raw: { width, height: height * frames.length, channels: 4, pageHeight: height } });
}

/** The encoder limits these values to 16 bits. */
function timingOf({ plays, frames }: Apng): WebpOptions {
  return { loop: Math.min(plays, 0xffff), delay: frames.map(({ delayMs }) => Math.min(delayMs, 0xffff)) };
}

/** Guards against decompression bombs: a file of a few kilobytes can decode to gigabytes. */
function checkHeader({ format, compression, width, height, isProgressive }: Metadata, frames: number, extraPixelsMax: number): void {
  // libvips can read a HEIC header, but not the pixels.
  if (format === 'heif' && compression !== 'av1') throw new MediaError('media-type-unsupported');
  const pixelsMax = isProgressive ? limits.mediaProgressivePixelsMax : limits.mediaPixelsMax;
  if (width * height > (format === 'heif' ? limits.mediaAvifPixelsMax : pixelsMax)) throw new MediaError('media-too-large');
  if (frames > 1 && (frames > limits.mediaFramesMax || frames * width * height > limits.mediaFramePixelsMax))
    throw new MediaError('media-too-long');
  if (width * height > limits.mediaPixelsKept + extraPixelsMax)
    throw new MediaError('media-too-large', serverMessage('error.imageNearlyBlank'));
}

function storedSizeOf({ width, height }: Size, crop: Crop | undefined): Size {
  if (crop) return crop.keepsShape ? scaled({ width, height }, 2 * Math.min(crop.width / width, crop.height / height)) : crop;
  return scaled({ width, height }, Math.min(Math.sqrt(limits.mediaPixelsKept / (width * height)), sideMax / Math.max(width, height)));
}

/** Never upscales. */
function scaled({ width, height }: Size, factor: number): Size {
  const scale = (side: number) => Math.max(1, Math.round(side * Math.min(1, factor)));
  return { width: scale(width), height: scale(height) };
}
