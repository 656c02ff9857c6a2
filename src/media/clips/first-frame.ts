import { limits } from '../../config/limits.ts';
import type { Clock } from '../../platform/clock.ts';
import type { MediaMemory } from '../memory.ts';
import { clipTooDemanding } from './errors.ts';
import type { Ffmpeg } from './find-ffmpeg.ts';
import { runFfmpeg } from './run-ffmpeg.ts';

/** Enough for 4K with 10-bit color. */
const frameBytes = 256 * 2 ** 20;

const options = {
  vf: "scale=w='min(iw,640)':h='min(ih,640)':force_original_aspect_ratio=decrease",
  'frames:v': 1,
  'c:v': 'png',
  f: 'image2pipe',
};

/**
 * Writes the first frame of a video as a PNG. The rest of the video may be missing.
 * @throws {MediaError}
 */
export function extractFirstFrame(installation: Ffmpeg, clock: Clock, memory: MediaMemory, input: string, output: string): Promise<void> {
  const memoryBytes = Math.min(memory.bytesMax, frameBytes);
  return memory.use(memoryBytes, { deadlineMs: clock.monotonicMs() + limits.mediaMemoryWaitMs }, async () => {
    const timeout = new AbortController();
    const cancel = clock.after(limits.remoteFrameMs, () => timeout.abort(clipTooDemanding('ffmpeg took too long for one frame')));
    await runFfmpeg({ installation, clock, memoryBytes, signal: timeout.signal }, { input, output, options }).finally(cancel);
  });
}
