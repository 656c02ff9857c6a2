import { imageBytesMax } from './image-limit.ts';

/** The lowest of the server's limits on pixels, and the number of pixels that it keeps. */
const pixelsMax = 25_000_000;
const pixelsKept = 3_840 * 2_160;
/** Decoding a larger file could exhaust a phone's memory. */
const scalableBytesMax = 128 * 1024 * 1024;

/** GIF and WebP are left alone, since a canvas would lose their animation. */
export const isScalable = ({ type, size }: Blob): boolean => /^image\/(jpeg|png|avif)$/.test(type) && size <= scalableBytesMax;

/** Scales down an image that the server might reject. Other images are returned unchanged, so that they are compressed only once. */
export async function scaleImage(file: Blob): Promise<Blob> {
  if (!isScalable(file) || (await isAnimatedPng(file))) return file;
  const image = new Image();
  image.src = URL.createObjectURL(file);
  try {
    await new Promise((resolve) => ['load', 'error'].forEach((type) => image.addEventListener(type, resolve)));
    const pixels = image.naturalWidth * image.naturalHeight;
    if (pixels === 0 || (pixels <= pixelsMax && file.size <= imageBytesMax)) return file;
    const type = file.type === 'image/jpeg' ? file.type : 'image/webp';
    return (await redraw(image, Math.min(1, Math.sqrt(pixelsKept / pixels)), type)) ?? file;
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

async function isAnimatedPng(file: Blob): Promise<boolean> {
  return file.type === 'image/png' && (await file.slice(0, 65_536).text()).includes('acTL');
}

async function redraw(image: HTMLImageElement, factor: number, type: string): Promise<Blob | null> {
  const [width, height] = [Math.floor(image.naturalWidth * factor), Math.floor(image.naturalHeight * factor)];
  // Browsers crop a WebP file to the longest side that the format allows.
  if (Math.max(width, height) > 16_383) return null;
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  const context = canvas.getContext('2d');
  // Some browsers return noise from a canvas to prevent fingerprinting.
  if (!context || context.getImageData(0, 0, 2, 2).data.some((value) => value > 8)) return null;
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, width, height);
  return new Promise((resolve) => canvas.toBlob(resolve, type, 0.95));
}
