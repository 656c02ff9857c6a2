import { limits } from '../../config/limits.ts';
import type { Playback, Size } from '../image.ts';
import { clipDamaged, clipTooLong, clipUnsupported } from './errors.ts';
import { audioCodecs, coverCodecs, videoCodecs } from './formats.ts';
import { streamFields, type Stream } from './report.ts';
import { runFfprobe, type ClipTools } from './run-ffmpeg.ts';

/** The tracks that we use. Only numbers, flags and our own constants leave this file, so that no text from an upload can reach a command line. */
export interface Probed {
  readonly type: Playback['type'];
  /** Undefined if the file does not say, like a browser's recording. */
  readonly durationMs: number | undefined;
  /** MP3 and AAC files may have no index, and their duration is then guessed from the bit rate. */
  readonly isDurationExact: boolean;
  readonly video: VideoTrack | undefined;
  readonly audio: { readonly index: number; readonly isMono: boolean; readonly sampleRate: number } | undefined;
  readonly coverIndex: number | undefined;
}

export interface VideoTrack extends Size {
  readonly index: number;
  readonly codec: string;
  /** The size of a decoded pixel. */
  readonly bytesPerPixel: number;
  /** The nominal frame rate. Frames can be further apart. */
  readonly frameRate: number;
  /** Whether the frames are known to have no long gaps. Only MP4 and QuickTime headers tell. */
  readonly isSteady: boolean;
  /** The transfer function of an HDR video. */
  readonly hdr: (typeof hdrTransfers)[number] | undefined;
  /** The color matrix, if ffmpeg cannot scale frames that are labeled with it. */
  readonly rareMatrix: (typeof rareMatrices)[number] | undefined;
}

/** HLG and PQ. */
const hdrTransfers = ['arib-std-b67', 'smpte2084'] as const;

const rareMatrices = ['reserved', 'ycgco', 'smpte2085', 'chroma-derived-nc', 'chroma-derived-c', 'ictcp', 'ipt-c2'] as const;

export const durationMsMaxOf = (type: Playback['type']): number =>
  type === 'video' ? limits.videoDurationMsMax : limits.audioDurationMsMax;

/**
 * Reads the headers of a clip, and checks them against the limits.
 * @throws {MediaError}
 */
export async function probe(tools: ClipTools, path: string): Promise<Probed> {
  const entries = `format=format_name,duration:stream=${streamFields.join()}:stream_disposition=attached_pic`;
  const { streams = [], format = {} } = await runFfprobe(tools, path, entries);
  const video = chooseTrack(streams, 'video', videoCodecs);
  const audio = chooseTrack(streams, 'audio', audioCodecs);
  if (!video && !audio) throw clipDamaged();
  if (audio && Number(audio.sample_rate) > 0 && Number(audio.sample_rate) < limits.audioSampleRateMin) throw clipUnsupported();
  const type = video ? 'video' : 'audio';
  const seconds = Math.max(...[video, audio].map((track) => Number(track?.duration) || 0)) || Number(format.duration);
  const durationMs = seconds > 0 ? Math.ceil(seconds * 1_000) : undefined;
  const isDurationExact = format.format_name !== 'mp3' && format.format_name !== 'aac';
  if (isDurationExact && durationMs && durationMs >= durationMsMaxOf(type) + 1_000) throw clipTooLong();
  const cover = streams.find((stream) => isCover(stream) && coverCodecs.includes(String(stream.codec_name)));
  return {
    type,
    durationMs,
    isDurationExact,
    video: video && {
      index: Number(video.index),
      codec: videoCodecs.find((codec) => codec === video.codec_name)!,
      width: Number(video.width),
      height: Number(video.height),
      bytesPerPixel: bytesPerPixelOf(String(video.pix_fmt ?? '')),
      frameRate: chooseFrameRate(video),
      isSteady:
        (format.format_name ?? '').startsWith('mov') &&
        Number(video.duration) > 0 &&
        parseFraction(video.avg_frame_rate) >= 0.95 * chooseFrameRate(video),
      hdr: hdrTransfers.find((transfer) => transfer === video.color_transfer),
      rareMatrix: rareMatrices.find((matrix) => matrix === video.color_space),
    },
    audio: audio && { index: Number(audio.index), isMono: audio.channels === 1, sampleRate: Number(audio.sample_rate) },
    coverIndex: cover && Number(cover.index),
  };
}

/** Formats have names such as `yuv420p10le`. */
function bytesPerPixelOf(format: string): number {
  const samples = format === '' || format.includes('420') ? 1.5 : format.includes('422') ? 2 : 3;
  return /[lb]e$/.test(format) ? 2 * samples : samples;
}

const isCover = ({ disposition }: Stream): boolean => disposition?.attached_pic === 1;

/** Phones add tracks that ffmpeg cannot decode, such as spatial audio, beside an ordinary one. */
function chooseTrack(streams: readonly Stream[], type: Playback['type'], codecs: readonly string[]): Stream | undefined {
  const tracks = streams.filter((stream) => stream.codec_type === type && !isCover(stream));
  const chosen = tracks.find((track) => codecs.includes(String(track.codec_name)));
  if (tracks.length > 0 && !chosen) throw clipUnsupported();
  return chosen;
}

/** With a variable frame rate, the nominal rate is often just the resolution of the timestamps. */
function chooseFrameRate(stream: Stream): number {
  const [nominal, average] = [parseFraction(stream.r_frame_rate), parseFraction(stream.avg_frame_rate)];
  if (nominal >= 1 && nominal <= limits.videoFrameRateKept) return Number(nominal.toFixed(3));
  return average > 45 && average < 1_000 ? limits.videoFrameRateKept : 30;
}

function parseFraction(fraction: string | number | undefined): number {
  const [numerator, denominator] = String(fraction).split('/');
  return Number(numerator) / Number(denominator);
}
