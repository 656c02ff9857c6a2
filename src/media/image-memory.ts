import type { Size } from './image.ts';

// The factors are bytes per pixel, rounded up from the peak memory of the decoder's process with libvips 8.18.

interface Header extends Size {
  readonly format: string;
  readonly channels: number;
  /** `uchar` means 8 bits per channel. */
  readonly depth: string;
  readonly hasAlpha: boolean;
  readonly isProgressive: boolean;
  readonly chromaSubsampling?: string | undefined;
}

/** How an image will be re-encoded. */
export interface Plan {
  readonly header: Header;
  readonly fileBytes: number;
  readonly frames: number;
  readonly isApng: boolean;
  /** It is also compressed losslessly. */
  readonly isGraphic: boolean;
  readonly stored: Size;
}

/** The process itself, with a small image. */
const baseBytes = 28 * 2 ** 20;

/** libvips streams most formats, and then holds about this many full rows. */
const rowsHeld = 400;

/** Estimates the peak memory that re-encoding needs. */
export function estimateImageBytes(plan: Plan): number {
  const { header, fileBytes, frames, isApng, stored } = plan;
  const { width, height, channels, depth } = header;
  const pixelBytes = channels * (depth === 'uchar' ? 1 : 2);
  const decoding = width * height * (isApng ? 4.5 * frames + 8 : heldPerPixel(plan, pixelBytes)) + width * pixelBytes * rowsHeld;
  return Math.ceil(baseBytes + 2 * fileBytes + decoding + stored.width * stored.height * encodingPerPixel(plan));
}

/** Some formats are decoded as a whole. */
function heldPerPixel(
  { header: { format, isProgressive, channels, chromaSubsampling, depth, hasAlpha }, frames }: Plan,
  pixelBytes: number,
) {
  switch (format) {
    case 'jpeg':
      return isProgressive ? 2 * channels * (chromaSubsampling?.startsWith('4:2:0') ? 0.5 : 1) : 0;
    case 'png':
      return isProgressive ? pixelBytes : 0;
    case 'webp':
      return hasAlpha || frames > 1 ? 8 : 4;
    case 'heif':
      return depth === 'uchar' ? 8 : 23;
    default:
      return 8;
  }
}

/** WebP, which is used for transparency, animations and graphics, takes more than JPEG. */
function encodingPerPixel({ header, frames, isGraphic, stored }: Plan): number {
  const isScaled = stored.width * stored.height < header.width * header.height;
  if (header.hasAlpha || frames > 1) return isGraphic && !isScaled ? 25 : 30;
  return isGraphic ? 18 : 10;
}
