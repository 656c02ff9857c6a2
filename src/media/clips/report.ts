// What ffprobe says about a file. Every value comes from the upload.

export const streamFields = [
  'index',
  'codec_type',
  'codec_name',
  'width',
  'height',
  'pix_fmt',
  'duration',
  'r_frame_rate',
  'avg_frame_rate',
  'color_space',
  'color_transfer',
  'channels',
  'sample_rate',
] as const;
export type Stream = { readonly [Field in (typeof streamFields)[number]]?: string | number } & {
  readonly disposition?: { readonly attached_pic?: number };
};

export interface Report {
  readonly streams?: readonly Stream[];
  readonly format?: { readonly format_name?: string; readonly duration?: string };
}

/**
 * Reads the summary that ffprobe logs for people, which has lines such as:
 *
 *     Duration: 00:00:02.02, start: 0.000000, bitrate: 129 kb/s
 *     Stream #0:0(eng): Video: h264 (High), yuv420p(tv, bt709), 320x180 [SAR 1:1 DAR 16:9], 25 fps, 25 tbr, 1k tbn (default)
 *
 * A file's metadata could imitate these lines, but it could equally lie in its headers.
 */
export function parseSummary(log: string): Report {
  const [, hours, minutes, seconds] = /^ {2}Duration: (\d+):(\d+):([\d.]+)/m.exec(log) ?? [];
  const format = {
    format_name: /^Input #0, (\w+)/m.exec(log)?.[1] ?? '',
    duration: String(3_600 * Number(hours) + 60 * Number(minutes) + Number(seconds)),
  };
  return { format, streams: [...log.matchAll(/^ {2,4}Stream #0:(\d+)\S{0,80}: (Video|Audio): (\w+)(.{0,500})/gm)].map(parseStream) };
}

function parseStream([, index = '', type = '', codec = '', details = '']: RegExpMatchArray): Stream {
  const find = (pattern: RegExp): string => pattern.exec(details)?.[1] ?? '';
  return {
    index,
    codec_type: type.toLowerCase(),
    codec_name: codec,
    width: find(/, (\d+)x\d/),
    height: find(/, \d+x(\d+)/),
    pix_fmt: find(/, ((?:yuv|gbr)\w+)/),
    r_frame_rate: `${find(/, ([\d.]+) tbr/)}/1`,
    avg_frame_rate: `${find(/, ([\d.]+) fps/)}/1`,
    color_space: find(/(?:\(|tv, |pc, )(reserved|[\w-]+(?=\/))/),
    color_transfer: find(/\w\/[\w-]+\/([\w-]+)[,)]/),
    channels: /, (mono|1 channels)/.test(details) ? 1 : 2,
    sample_rate: find(/, (\d+) Hz/),
    disposition: { attached_pic: Number(details.includes('(attached pic)')) },
  };
}
