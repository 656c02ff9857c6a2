import sharp from 'sharp';
import type { Sizes } from './sizes.ts';

/** Generates smooth shapes with grain. A flat color would be unrealistically easy to encode, and pure noise too hard. */
export async function generatePhoto({ width, height }: Sizes['photo']): Promise<Buffer> {
  const noise = (size: Sizes['photo'], sigma: number) =>
    ({ create: { ...size, channels: 3, background: 'grey', noise: { type: 'gaussian', mean: 128, sigma } } }) as const;
  const shapes = await sharp(noise({ width: 80, height: 60 }, 40))
    .png()
    .toBuffer();
  const grain = await sharp(noise({ width: 500, height: 500 }, 10))
    .png()
    .toBuffer();
  return sharp(shapes)
    .resize(width, height)
    .composite([{ input: grain, tile: true, blend: 'overlay' }])
    .jpeg({ quality: 92 })
    .toBuffer();
}
