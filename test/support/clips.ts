import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { readConfig } from '../../src/config/config.ts';
import { createTempDir } from './temp-dir.ts';

const { PATH, STARLING_FFMPEG } = process.env;
export const ffmpeg = readConfig({}, { PATH, STARLING_FFMPEG }).ffmpeg?.find((path) => existsSync(path)) ?? 'off';
export const ffmpegMissing = ffmpeg === 'off' && 'needs ffmpeg: apt-get install ffmpeg';

const run = promisify(execFile);

async function inFolder<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = await createTempDir('clip');
  return work(folder.path).finally(() => folder.remove());
}

/** Runs ffmpeg with options that contain no spaces, and returns the file that it wrote. */
export function generateClip(extension: string, options: string): Promise<Buffer> {
  return inFolder(async (folder) => {
    const path = join(folder, `clip.${extension}`);
    await run(ffmpeg, ['-v', 'error', ...options.split(/\s+/).filter(Boolean), path]);
    return readFile(path);
  });
}

/** Returns ffprobe's description of a file's tracks. */
export function tracksOf(clip: Buffer): Promise<Record<string, unknown>[]> {
  return inFolder(async (folder) => {
    await writeFile(join(folder, 'clip'), clip);
    return JSON.parse((await run(join(dirname(ffmpeg), 'ffprobe'), ['-show_streams', '-of', 'json', join(folder, 'clip')])).stdout).streams;
  });
}

export const tone = (seconds = 1): string => `-f lavfi -i sine=d=${seconds}`;
export const pattern = (size = '64x48', seconds = 1, rate = 10): string => `-f lavfi -i testsrc=s=${size}:d=${seconds}:r=${rate}`;
export const secretTags = '-metadata location=+48.8577+002.2950/ -metadata title=SECRET -metadata:s handler_name=SECRET';

/**
 * A portrait video as a phone stores it: sideways HEVC in QuickTime, with a rotation matrix, a location, a data track, and its index at the
 * end. Upright, it is 180 by 320 pixels and blue, with a red top left corner.
 */
export async function phoneClip(hdr?: 'arib-std-b67' | 'smpte2084'): Promise<Buffer> {
  const colors = hdr ? `,format=yuv420p10le,setparams=color_primaries=bt2020:color_trc=${hdr}:colorspace=bt2020nc` : '';
  const clip = await generateClip(
    'mov',
    `-f lavfi -i color=0x3050a0:s=320x180:d=2:r=10 ${tone(2)} -vf drawbox=0:90:160:90:0xb03030:fill${colors}
    -c:v libx265 -preset ultrafast -x265-params log-level=none -tag:v hvc1 -c:a aac -timecode 00:00:00:00 ${secretTags}`,
  );
  // The option for this differs between versions of ffmpeg.
  const matrix = clip.indexOf('tkhd') + 44;
  for (const [index, value] of [0, 1, 0, -1, 0].entries()) clip.writeInt32BE(value << 16, matrix + 4 * index);
  return clip;
}

/** A file that takes minutes to transcode, but only a moment to generate: one second of blank frames, repeated for 19 minutes. */
export function slowClip(): Promise<Buffer> {
  return inFolder(async (folder) => {
    const second = join(folder, 'second.mkv');
    await writeFile(second, await generateClip('mkv', '-f lavfi -i color=s=1280x720:d=1:r=25 -preset ultrafast'));
    return generateClip('mkv', `-stream_loop 1140 -i ${second} -c copy`);
  });
}
