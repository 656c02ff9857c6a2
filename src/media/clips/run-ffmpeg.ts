import { stat, writeFile } from 'node:fs/promises';
import { limits } from '../../config/limits.ts';
import type { Clock } from '../../platform/clock.ts';
import { MediaStoreUnavailable } from '../store/media-store.ts';
import { clipDamaged, clipInterrupted, clipTooDemanding, clipTooLarge, clipUnsupported } from './errors.ts';
import type { Ffmpeg } from './find-ffmpeg.ts';
import { decoders, demuxers } from './formats.ts';
import { runConfined, type Budget, type Exit } from './run-confined.ts';
import { parseSummary, type Report } from './report.ts';
import type { Watchdog } from './watchdog.ts';

/** What all steps for one clip share. */
export interface ClipTools {
  readonly installation: Ffmpeg;
  readonly clock: Clock;
  /** ffmpeg fails if it needs more, which it can if a header lies. */
  readonly memoryBytes: number;
  readonly signal?: AbortSignal;
  readonly watchdog?: Watchdog;
}

/** Command-line options without their hyphen. An array repeats the option. */
export type Options = Readonly<Record<string, string | number | readonly string[]>>;

const threads = limits.transcodeThreads;

/** These restrictions apply even without a sandbox. */
const inputOptions = (path: string): Options => ({
  v: 'error',
  protocol_whitelist: 'file',
  format_whitelist: demuxers.join(),
  codec_whitelist: decoders.join(),
  max_streams: 32,
  threads,
  i: `file:${path}`,
});

/** Describes a file. `entries` selects the fields. */
export async function runFfprobe(tools: ClipTools, input: string, entries: string): Promise<Report> {
  const { installation } = tools;
  const confinement = { ...tools, ...installation, read: [input], write: [], timeoutMs: limits.clipProbeMs };
  function run(options: Options): Promise<Exit> {
    const words = toWords({ max_pixels: limits.videoPixelsMax, ...inputOptions(input), ...options });
    return runConfined([installation.ffprobe, ...words], confinement);
  }
  const exit = await run({ of: 'json', show_entries: entries });
  // ffprobe gives up at a track whose decoder is not allowed, even one that we would drop. By then, it has logged a summary of all tracks.
  if (exit.status === 1 && /Codec \(\w+\) not on whitelist/.test(exit.stderr)) return parseSummary((await run({ v: 'info' })).stderr);
  return JSON.parse(checkExit(exit).stdout) as Report;
}

interface Conversion {
  readonly input: string;
  readonly output: string;
  readonly options: Options;
  readonly decoding?: Options | undefined;
  readonly startSeconds?: number;
  readonly onProgress?: (doneMs: number) => void;
}

/** Converts one file into another, and returns the errors that ffmpeg recovered from. */
export async function runFfmpeg(tools: ClipTools, conversion: Conversion): Promise<string> {
  const { input, output, options, decoding, startSeconds, onProgress } = conversion;
  const { installation } = tools;
  await writeFile(output, '', { mode: 0o600 });
  const words = [
    ...toWords({ progress: 'pipe:1', filter_threads: threads, filter_complex_threads: 1, max_pixels: limits.videoPixelsMax }),
    ...toWords({ ...(startSeconds && { ss: startSeconds.toFixed(3) }), ...decoding, ...inputOptions(input) }),
    ...toWords({ threads, map_metadata: -1, map_chapters: -1, fflags: '+bitexact', ...options }),
  ];
  const exit = await runConfined([installation.ffmpeg, '-nostdin', '-y', ...words, `file:${output}`], {
    ...tools,
    ...installation,
    read: [input],
    write: [output],
    timeoutMs: limits.transcodeMs,
    budget: budgetFor((await stat(input)).size),
    onOutput(text) {
      const microseconds = /out_time_us=(\d+)\n/.exec(text)?.[1];
      if (microseconds) onProgress?.(Number(microseconds) / 1_000);
    },
  });
  return checkExit(exit).stderr;
}

/** A few bytes can describe a huge blank frame or minutes of silence, and headers can lie, so the size of the input bounds the work. */
function budgetFor(inputBytes: number): Budget {
  const shares = 1 + inputBytes / limits.transcodeShareBytes;
  return {
    cpuSeconds: Math.ceil((shares * limits.transcodeShareCpuMs) / 1_000),
    outputBytes: Math.min(limits.clipStoredBytesMax, shares * limits.transcodeShareOutputBytes),
  };
}

function toWords(options: Options): string[] {
  return Object.entries(options).flatMap(([name, values]) => [values].flat().flatMap((value) => [`-${name}`, String(value)]));
}

/** ffmpeg's messages are never logged, because they can quote the file. */
function checkExit(exit: Exit): Exit {
  const { status, stderr } = exit;
  if (/No space left on device|quota exceeded/.test(stderr)) throw new MediaStoreUnavailable('the disk for uploads is full');
  if (stderr.includes('exceeds specified max pixel count')) throw clipTooLarge();
  if (status === 0) return exit;
  // Ctrl-C reaches the whole process group, and ffmpeg then exits with 255.
  if (status === 255 || status === 'SIGINT' || status === 'SIGTERM') throw clipInterrupted();
  if (status === 126 || status === 127) throw clipInterrupted('ffmpeg no longer starts; restart Starling if it was upgraded or removed');
  if (typeof status === 'string') throw clipTooDemanding(`ffmpeg was stopped (${status})`);
  if (/Cannot allocate memory|malloc of size/.test(stderr)) throw clipTooDemanding('ffmpeg ran out of memory');
  throw stderr.includes('not on whitelist') ? clipUnsupported() : clipDamaged();
}
