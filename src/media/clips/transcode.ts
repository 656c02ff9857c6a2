import { limits } from '../../config/limits.ts';
import { clipDamaged } from './errors.ts';
import { durationMsMaxOf, probe, type Probed, type VideoTrack } from './probe.ts';
import { runFfmpeg, type ClipTools, type Options } from './run-ffmpeg.ts';

const videoBitsPerSecondMax = 6_000_000;
const audioBitsPerSecondPerChannel = 80_000;
/** The longest side that the hardware decoders of older phones accept. */
const sideMax = 2_560;

interface Transcoding {
  readonly input: string;
  readonly output: string;
  readonly source: Probed;
  /** Receives numbers from 0 to 1, if the duration is known. */
  readonly onProgress?: ((part: number) => void) | undefined;
}

/**
 * Re-encodes a clip as an MP4 with H.264 and AAC: upright, without metadata, and with its index first, so that it plays while it loads.
 * Returns a description of the result.
 * @throws {MediaError}
 */
export async function transcode(tools: ClipTools, { input, output, source, onProgress }: Transcoding): Promise<Probed> {
  const { type, video, audio, durationMs } = source;
  const errors = await runFfmpeg(tools, {
    input,
    output,
    options: {
      map: [video, audio].flatMap((track) => (track ? `0:${track.index}` : [])),
      ...(video && videoOptions(video, durationMs ?? durationMsMaxOf(type), tools.installation.hasZscale)),
      ...(audio && audioOptions(audio)),
      // The header may be wrong. A clip that is cut off here is too long for the probe below.
      t: durationMsMaxOf(type) / 1_000 + 2,
      movflags: '+faststart',
      // The media store derives the content type from the brand.
      brand: video ? 'isom' : 'M4A ',
      f: 'mp4',
    },
    onProgress: (doneMs) => durationMs && onProgress?.(Math.min(1, doneMs / durationMs)),
  });
  const result = await probe(tools, output);
  // ffmpeg converts as much as there is of a truncated file, and reports success.
  const expectedMs = source.isDurationExact && durationMs ? 0.95 * durationMs - 500 : 0;
  if (errors.includes('partial file') || result.type !== type || !result.durationMs || result.durationMs < expectedMs) throw clipDamaged();
  return result;
}

function videoOptions({ frameRate, hdr }: VideoTrack, durationMs: number, hasZscale: boolean): Options {
  // A fifth of the file is left for the audio and the index.
  const maxrate = Math.floor(Math.min(videoBitsPerSecondMax, (0.8 * 8 * limits.clipStoredBytesMax) / (durationMs / 1_000)));
  const filters = [
    `fps=${frameRate}:eof_action=pass`,
    scaleFilter(hdr ? limits.videoHdrPixelsKept : limits.videoPixelsKept),
    'setsar=1',
    ...(hdr ? toneMappingFilters(hdr, hasZscale) : []),
    'format=yuv420p',
    // Frames carry metadata too.
    'sidedata=delete',
  ];
  return {
    vf: filters.join(),
    'c:v': 'libx264',
    preset: 'veryfast',
    crf: 23,
    maxrate,
    bufsize: 2 * maxrate,
    g: Math.ceil(4 * frameRate),
    ...(hdr && { color_primaries: 'bt709', color_trc: 'bt709', colorspace: 'bt709' }),
  };
}

/** ffmpeg computes the size, because it has rotated the frames by then. H.264 needs even sides. */
function scaleFilter(pixelsMax: number): string {
  const factor = `min(1,min(sqrt(${pixelsMax}/(iw*sar*ih)),${sideMax}/max(iw*sar,ih)))`;
  const side = (length: string) => `'max(2,2*trunc(${length}*${factor}/2+0.01))'`;
  return `scale=w=${side('iw*sar')}:h=${side('ih')}:out_range=tv`;
}

/** Without `zscale`, only the gamut is converted. That is acceptable for HLG, which most phones record, but PQ looks dull. */
function toneMappingFilters(transfer: string, hasZscale: boolean): string[] {
  if (!hasZscale) return ['colorspace=iall=bt2020:all=bt709:format=yuv420p'];
  return [
    // `zscale` fails if the file omits one of these.
    `setparams=color_trc=${transfer}:color_primaries=bt2020:colorspace=bt2020nc`,
    // Reference white is 203 nits (ITU-R BT.2408).
    'zscale=t=linear:npl=203',
    'format=gbrpf32le',
    'zscale=p=bt709',
    'tonemap=mobius:desat=0',
    'zscale=t=bt709:m=bt709:r=tv',
  ];
}

function audioOptions({ isMono, sampleRate }: NonNullable<Probed['audio']>): Options {
  const channels = isMono ? 1 : 2;
  return { 'c:a': 'aac', 'b:a': channels * audioBitsPerSecondPerChannel, ac: channels, ar: sampleRate === 44_100 ? sampleRate : 48_000 };
}
