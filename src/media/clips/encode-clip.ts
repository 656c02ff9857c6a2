import { createReadStream } from 'node:fs';
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import { decode as pixelsOfBlurhash } from 'blurhash';
import type { Decoder } from '../decoder.ts';
import { digestOf } from '../digest.ts';
import { MediaError, type Encoded } from '../image.ts';
import type { Probed } from './probe.ts';
import { runFfmpeg, type ClipTools, type Options } from './run-ffmpeg.ts';
import { transcode } from './transcode.ts';

export interface ClipInput {
  /** The uploaded file. */
  readonly path: string;
  /** The output directory for the files `original` and `small`. */
  readonly folder: string;
  readonly source: Probed;
  /** The uploader's own poster, whose files are already in `folder`. */
  readonly poster?: Encoded | undefined;
  readonly onProgress?: (part: number) => void;
}

const shrink = "scale=w='min(iw,1280)':h='min(ih,1280)':force_original_aspect_ratio=decrease";

const waveform = [
  // The drawing filter keeps all samples in memory, and needs at least one for each column.
  'aformat=channel_layouts=mono,aresample=2000,apad=whole_len=2000,asetnsamples=n=2000:p=0',
  'showwavespic=s=640x200:colors=0x5fd0c5:scale=sqrt:draw=full',
  "format=rgb24,pad=640:360:0:80,lutrgb=r='max(val,23)':g='max(val,37)':b='max(val,43)'",
].join();

/**
 * Produces the same two files as for an image: `original` is the MP4, and `small` is its poster. The caller reserves the memory.
 * @throws {MediaError}
 */
export async function encodeClip(tools: ClipTools, decoder: Decoder, clip: ClipInput): Promise<Encoded> {
  const { path, folder, source, onProgress } = clip;
  const output = join(folder, 'transcoded');
  const { type, video, durationMs = 0 } = await transcode(tools, { input: path, output, source, onProgress });

  async function render(input: string, options: Options, startSeconds = 0): Promise<Encoded> {
    const frame = join(folder, 'frame');
    await runFfmpeg(tools, { input, output: frame, startSeconds, options: { ...options, 'frames:v': 1, 'c:v': 'png', f: 'image2pipe' } });
    return decoder.encode({ path: frame, folder, hasMemory: true });
  }

  /** Videos often begin in black. A render that fails leaves the files of the one before. */
  async function chooseFrame(): Promise<Encoded> {
    const seconds = durationMs / 1_000;
    const frameAt = (start: number) => render(output, { vf: shrink }, start);
    // The first frame may be the only one.
    let frame = await frameAt(Math.min(1, seconds / 4)).catch(() => frameAt(0));
    for (const share of [0.4, 0.65, 0.9]) if (isBlack(frame)) frame = await frameAt(share * seconds).catch(keep(frame));
    return frame;
  }

  function createPoster(): Promise<Encoded> {
    if (video) return chooseFrame();
    const drawWaveform = () => render(output, { filter_complex: waveform });
    return source.coverIndex === undefined
      ? drawWaveform()
      : render(path, { map: `0:${source.coverIndex}`, vf: shrink }).catch(drawWaveform);
  }

  const poster = clip.poster ?? (await createPoster());
  const original = await digestOf(createReadStream(output));
  await rename(output, join(folder, 'original'));
  const { width, height } = video ?? poster;
  const playback = { type, durationMs, ...(video && { frameRate: video.frameRate }) };
  return { width, height, animated: false, blurhash: poster.blurhash, playback, files: { original, small: poster.files.small } };
}

/** Of 255. A night sky with a few lights is brighter. */
const blackLevelMax = 20;

const isBlack = ({ blurhash }: Encoded): boolean =>
  pixelsOfBlurhash(blurhash, 4, 4).every((level, index) => index % 4 === 3 || level <= blackLevelMax);

/** There may be no frame at that time. Any other failure may have damaged the files. */
const keep = (frame: Encoded) => (error: unknown) => {
  if (error instanceof MediaError && error.code !== 'media-unavailable') return frame;
  throw error;
};
