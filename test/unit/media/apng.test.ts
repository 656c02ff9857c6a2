import { expect, test } from 'vitest';
import { composeApng, parseApng, type ApngFrame } from '../../../src/media/apng.ts';
import { sample } from '../../support/images.ts';

const [red, blue, halfBlue, purple, clear] = ['ff0000ff', '0000ffff', '0000ff80', '7f0080ff', '00000000'];

function frame(pixels: string[], options: Partial<ApngFrame> = {}): ApngFrame {
  const data = [Buffer.from(pixels.join(''), 'hex')];
  return { width: pixels.length, height: 1, left: 0, top: 0, delayMs: 100, dispose: 'keep', blends: false, data, ...options };
}

test('frames are placed, blended and disposed of according to their control chunks', async () => {
  const frames = [
    frame([red, red]),
    frame([halfBlue], { left: 1, blends: true, dispose: 'restore' }),
    frame([blue], { dispose: 'clear' }),
    frame([halfBlue], { left: 1 }),
  ];
  const pages = await composeApng({ width: 2, height: 1, plays: 0, frames, toPng: ({ data }) => data[0]! }, async (pixels) => pixels);
  expect(pages.toString('hex').match(/.{16}/g)).toEqual([red + red, red + purple, blue + red, clear + halfBlue]);
});

test('rejects a frame that exceeds the validated image size', () => {
  const file = Buffer.from(sample('animated.png'));
  file.writeUInt32BE(100_000, file.lastIndexOf('fcTL') + 8);
  expect(() => parseApng(file, 500)).toThrow('outside the image');
});
