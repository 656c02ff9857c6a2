import { createRestAPIClient } from 'masto';
import sharp from 'sharp';
import { expect, onTestFinished, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { ffmpeg, ffmpegMissing, generateClip, pattern, tone } from '../../../support/clips.ts';
import { register } from '../../../support/graphql-client.ts';
import { sample } from '../../../support/images.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';

const blobOf = (bytes: Buffer) => new Blob([new Uint8Array(bytes)]);

test('masto posts a video and audio with a thumbnail', async ({ skip }) => {
  if (ffmpegMissing) skip(ffmpegMissing);
  const [system, video] = await Promise.all([
    startWholeSystem({ ffmpeg }),
    generateClip('mp4', `${pattern('64x48', 4)} ${tone(4)} -movflags +faststart`),
  ]);
  onTestFinished(() => system.stop());
  const [url] = system.urls;
  const { token } = await register(url, 'ada');
  const masto = createRestAPIClient({ url, accessToken: token });
  const { mediaAttachments } = (await masto.v2.instance.fetch()).configuration;
  expect(mediaAttachments).toMatchObject({
    videoSizeLimit: limits.clipBytesMax,
    supportedMimeTypes: expect.arrayContaining(['video/quicktime']),
  });
  const thumbnail = blobOf(await sharp(sample('location.jpg')).resize(30, 20).toBuffer());
  const first = await masto.v2.media.create({ file: blobOf(video), description: 'Bars' });
  const second = await masto.v1.media.create({ file: blobOf(await generateClip('mp3', tone())), thumbnail });
  expect((await masto.v1.statuses.create({ mediaIds: [first.id, second.id] })).mediaAttachments).toMatchObject([
    { type: 'video', description: 'Bars', url: expect.stringMatching(/\.mp4$/), meta: { original: { duration: expect.closeTo(4, 0) } } },
    { type: 'audio', url: expect.stringMatching(/\.m4a$/), meta: { small: { size: '30x20' } } },
  ]);
  await expect(masto.v2.media.create({ file: blobOf(video.subarray(0, -20_000)) })).rejects.toThrow('incomplete');
});
