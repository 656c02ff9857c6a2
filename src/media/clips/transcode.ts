import { limits } from '../../config/limits.ts';
import { clipDamaged } from './errors.ts';
import type { Ffmpeg } from './find-ffmpeg.ts';
import { durationMsMaxOf, probe, type Probed, type VideoTrack } from './probe.ts';
import { runFfmpeg, type ClipTools, type Options } from './run-ffmpeg.ts';

const videoBitsPerSecondMax = 6_000_000;
const audioBitsPerSecondPerChannel = 80_000;
/** The longest side that the hardware decoders of older phones accept. */
const sideMax = 2_560;

/** Keeps a frame if the average rate stays within the limit, and the previous frame is at least 10 ms old. */
const dropExcessFrames = `select='isnan(prev_selected_t)+lte(selected_n,(t-start_t)*${limits.videoFrameRateKept}+0.5)*gte(t-prev_selected_t,0.01)'`;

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
    decoding: video && decodingOptions(video, tools.installation),
    options: {
      map: [video, audio].flatMap((track) => (track ? `0:${track.index}` : [])),
      ...(video && videoOptions(video, durationMs ?? durationMsMaxOf(type), tools.installation)),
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
  if (result.type !== type || !result.durationMs || isTruncated(source, result.durationMs, errors)) throw clipDamaged();
  return result;
}

/** ffmpeg converts as much as there is of a truncated file, and reports success. */
function isTruncated({ video, durationMs = 0, isDurationExact }: Probed, resultMs: number, errors: string): boolean {
  if (errors.includes('partial file')) return true;
  // A complete video gets shorter if it ends with a still frame, or if a dropped track was its longest.
  const isSuspect = video ? video.isSteady || /ended prematurely|Invalid (NAL|data)/.test(errors) : isDurationExact;
  return isSuspect && resultMs < 0.95 * durationMs - 500;
}

/** ffmpeg 7 rejects a reserved color matrix before any filter can relabel it. */
function decodingOptions({ index, codec, rareMatrix }: VideoTrack, { version }: Ffmpeg): Options {
  const isRejected = rareMatrix === 'reserved' && Math.floor(version) === 7;
  return isRejected && ['h264', 'hevc', 'av1'].includes(codec) ? { [`bsf:${index}`]: `${codec}_metadata=matrix_coefficients=2` } : {};
}

function videoOptions({ frameRate, isSteady, hdr, rareMatrix }: VideoTrack, durationMs: number, { hasZscale, version }: Ffmpeg): Options {
  // A fifth of the file is left for the audio and the index.
  const maxrate = Math.floor(Math.min(videoBitsPerSecondMax, (0.8 * 8 * limits.clipStoredBytesMax) / (durationMs / 1_000)));
  const filters = [
    dropExcessFrames,
    ...(rareMatrix ? ['setparams=colorspace=unknown'] : []),
    scaleFilter(hdr ? limits.videoHdrPixelsKept : limits.videoPixelsKept),
    'setsar=1',
    ...(hdr ? toneMappingFilters(hdr, hasZscale) : []),
    'format=yuv420p',
    ...(rareMatrix === 'ycgco' && !hdr ? ['colorspace=ispace=ycgco:iprimaries=bt709:itrc=bt709:all=bt709'] : []),
    // Frames carry metadata too.
    'sidedata=delete',
  ];
  return {
    vf: filters.join(),
    // Frames keep their times. A constant rate would fill every gap with copies, and each copy costs as much as a real frame.
    [version < 5.1 ? 'vsync' : 'fps_mode']: 'vfr',
    'enc_time_base:v': '1:90000',
    'c:v': 'libx264',
    // The rate determines the H.264 level, by which devices decide whether they can play the file.
    'x264-params': `fps=${frameRate}`,
    // With reordered frames, a gap near the end would be missing from the track's duration.
    ...(!isSteady && { bf: 0 }),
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
