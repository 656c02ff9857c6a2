import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import sharp from 'sharp';
import { expect, onTestFinished, test } from 'vitest';
import { encode } from '../../../../src/media/encode.ts';
import type { Size } from '../../../../src/media/image.ts';
import { sample } from '../../../support/images.ts';
import { createTempDir } from '../../../support/temp-dir.ts';

async function encodeFile(file: Buffer, crop?: Size): ReturnType<typeof encode> {
  const folder = await createTempDir('encoding');
  onTestFinished(() => folder.remove());
  await writeFile(join(folder.path, 'sent'), file);
  return encode(join(folder.path, 'sent'), crop);
}

const plain = (width: number, height: number) => sharp({ create: { width, height, channels: 3, background: 'teal' } });
const pixelsOf = async (file: Buffer, page = 0) => (await sharp(file, { page }).ensureAlpha().raw().toBuffer()).toString('base64');

test('a screenshot is stored losslessly, even after an export and import', async () => {
  const screenshot = sample('coloured-text.png');
  const { original } = await encodeFile((await encodeFile(screenshot)).original);
  expect((await pixelsOf(original)) === (await pixelsOf(screenshot))).toBe(true);
});

test('a photo saved as PNG is still compressed', async () => {
  const grain = createHash('shake128', { outputLength: 400 * 400 * 3 }).digest();
  const photo = sharp(grain, { raw: { width: 400, height: 400, channels: 3 } });
  const { original } = await encodeFile(await photo.png().toBuffer());
  expect((await sharp(original).metadata()).format).toBe('jpeg');
});

test.each([
  ['a photo from a 64-megapixel phone', () => plain(9_248, 6_936).jpeg({ optimiseCoding: false }).toBuffer(), { width: 3_326 }],
  ['a progressive JPEG from a camera', () => plain(6_240, 4_160).jpeg({ progressive: true }).toBuffer(), { width: 3_527 }],
  ['a four-second GIF at 720p', async () => sample('four-seconds.gif'), { width: 1_280, animated: true }],
])('%s is accepted', async (_, file, expected) => {
  expect(await encodeFile(await file())).toMatchObject(expected);
});

test('an animated PNG keeps its animation, except as an avatar', async () => {
  const { original, animated } = await encodeFile(sample('animated.png'));
  expect(animated).toBe(true);
  expect(await pixelsOf(original, 1)).not.toBe(await pixelsOf(original, 0));
  expect(await encodeFile(sample('animated.png'), { width: 8, height: 8 })).toMatchObject({ animated: false });
});

test.each([
  ['a truncated animated PNG', sample('animated.png').subarray(0, -30), 'it is damaged'],
  ['a blank PNG of 64 megapixels in 8 KB', sample('nearly-blank.png'), 'almost empty'],
  ['an AVIF sequence', Buffer.from('\0\0\0\x18ftypavis\0\0\0\0avismsf1'), 'Animated AVIF files are not supported'],
  ['a video', Buffer.from('\0\0\0\x18ftypmp42\0\0\0\0mp42isom'), 'MP4 files are not supported'],
])('%s is rejected with a specific reason', async (_, file, cause) => {
  await expect(encodeFile(file)).rejects.toThrow(cause);
});
