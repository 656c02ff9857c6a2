import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import sharp from 'sharp';
import { describe, expect, onTestFinished, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { estimateClipBytes } from '../../../../src/media/clips/clip-memory.ts';
import { Decoder } from '../../../../src/media/decoder.ts';
import { encode, measure } from '../../../../src/media/encode.ts';
import { createMediaMemory, mediaMemoryBytes } from '../../../../src/media/memory.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import type { Size } from '../../../../src/media/image.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { sample } from '../../../support/images.ts';
import { createTempDir, tempDir } from '../../../support/temp-dir.ts';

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

describe('the memory for media', () => {
  const mebibyte = 2 ** 20;
  const ofSmallServer = mediaMemoryBytes(512 * mebibyte);
  const tooLarge = { code: 'media-too-large', message: expect.stringContaining('not have enough memory') };

  async function jobFor(file: Promise<Buffer>) {
    const folder = await tempDir('memory');
    await writeFile(join(folder, 'sent'), await file);
    return { path: join(folder, 'sent'), folder };
  }

  test("of a server with 512 MiB fits a phone's photo and screenshot", async () => {
    for (const file of [
      plain(8_064, 6_048).jpeg(),
      plain(4_032, 3_024).jpeg({ progressive: true }),
      plain(1_290, 2_796).ensureAlpha().png(),
    ])
      expect(await measure((await jobFor(file.toBuffer())).path, undefined)).toBeLessThan(ofSmallServer);
  });

  test('refuses an image by its header, and stops a decoder that outgrows it anyway', async () => {
    const decoder = new Decoder(systemClock, createMediaMemory(systemClock, undefined, ofSmallServer));
    onTestFinished(() => decoder.close());
    // It has few pixels, but the decoder holds hundreds of rows.
    const wide = await jobFor(plain(500_000, 16).ensureAlpha().png().toBuffer());
    expect(await measure(wide.path, undefined)).toBeGreaterThan(ofSmallServer);
    await expect(decoder.encode(wide)).rejects.toMatchObject(tooLarge);
    await expect(decoder.encode({ ...wide, hasMemory: true })).rejects.toMatchObject(tooLarge);
    expect(await decoder.encode(await jobFor(plain(64, 48).png().toBuffer()))).toMatchObject({ width: 64 });
  });

  test.for([
    [512, 1_280, 720, 1.5, true],
    [512, 1_920, 1_080, 1.5, false],
    [700, 1_920, 1_080, 3, true],
    [700, 3_840, 2_160, 1.5, false],
    [1_024, 3_840, 2_160, 3, true],
  ] as const)('of %i MiB and a video of %i by %i pixels of %d bytes: %s', ([machine, width, height, bytesPerPixel, fits]) => {
    const bytes = estimateClipBytes({ video: { width, height, bytesPerPixel } as never });
    expect(bytes <= mediaMemoryBytes(machine * mebibyte)).toBe(fits);
  });

  test('is shared: a file waits for others, lets smaller ones pass, and gives up in time', async () => {
    const clock = createManualClock();
    const [uploads, imports] = [createMediaMemory(clock, undefined, 100), createMediaMemory(clock, undefined, 100)];
    const use = (bytes: number, waitMs: number) => imports.use(bytes, { deadlineMs: clock.monotonicMs() + waitMs }, async () => 'done');
    const { patient } = await uploads.use(60, { deadlineMs: 0 }, async () => {
      const [waiting, impatient] = [use(60, Infinity), use(60, limits.mediaMemoryWaitMs).catch((error: unknown) => error)];
      expect(await use(40, 0)).toBe('done');
      await clock.advance(limits.mediaMemoryWaitMs + 1_000);
      expect(await impatient).toMatchObject({ code: 'media-unavailable' });
      return { patient: waiting };
    });
    await clock.advance(1_000);
    expect(await patient).toBe('done');
  });
});
