import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { systemClock } from '../platform/clock.ts';
import { lowerPriority } from '../platform/disk/process-priority.ts';
import type { Drawing, ImageInput, Outcome, Reply, Request } from './decoder.ts';
import { drawBlurhash, drawSvg, encode, measure } from './encode.ts';
import { MediaError } from './image.ts';
import { needsTooMuchMemory } from './memory.ts';

// The child process started by `decoder.ts`. It sends one result for each request.

const watchIntervalMs = 10;
/** Nothing is reserved for an idle process, so it ends if it has kept much more than this. */
const retainedBytesMax = 40 * 2 ** 20;

await deprioritize();
// Ctrl-C signals the whole process group, but the node must be able to finish in-flight uploads.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => undefined);
// An ordinary exit would wait for libvips.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
const idleBytes = process.memoryUsage.rss();
const grownBytes = () => process.memoryUsage.rss() - idleBytes;

process.on('message', ({ task, bytesMax }: Request) => {
  // The estimate may be wrong. libvips works in other threads, so this one can watch.
  let stopWatching = systemClock.after(watchIntervalMs, watch);
  function watch(): void {
    if (grownBytes() <= bytesMax) stopWatching = systemClock.after(watchIntervalMs, watch);
    else
      process.send!({ outcome: toOutcome(needsTooMuchMemory()), isSpent: true } satisfies Reply, () =>
        process.kill(process.pid, 'SIGKILL'),
      );
  }
  void perform(task)
    .catch(toOutcome)
    .then((outcome) => {
      stopWatching();
      process.send!({ outcome, isSpent: grownBytes() > Math.max(retainedBytesMax, bytesMax / 16) } satisfies Reply);
    });
});

async function perform(task: Request['task']): Promise<Outcome> {
  if ('svg' in task) return draw(task);
  if (!('measure' in task)) return encodeToFiles(task);
  const { path, crop, pixelsPerByteMax } = task.measure;
  return { encoded: await measure(path, crop, pixelsPerByteMax) };
}

function toOutcome(error: unknown): Outcome {
  return error instanceof MediaError ? { rejected: error.code, message: error.reason } : { failed: String(error) };
}

async function encodeToFiles({ path, folder, crop, pixelsPerByteMax, placeholder }: ImageInput): Promise<Outcome> {
  if (placeholder) await writeFile(path, await drawBlurhash(placeholder.blurhash, placeholder), { mode: 0o600 });
  const { original, small, ...metadata } = await encode(path, crop, pixelsPerByteMax);
  const files = { original: await write(join(folder, 'original'), original), small: await write(join(folder, 'small'), small) };
  return { encoded: { ...metadata, files } };
}

async function draw({ svg }: Drawing): Promise<Outcome> {
  return { encoded: (await drawSvg(svg)).toString('base64') };
}

async function write(path: string, content: Buffer) {
  await writeFile(path, content, { mode: 0o600 });
  return { bytes: content.length, sha256: createHash('sha256').update(content).digest('hex') };
}

/** Lowers the CPU priority, and makes this process the OOM killer's first choice. */
async function deprioritize(): Promise<void> {
  await writeFile('/proc/self/oom_score_adj', '1000').catch(() => undefined);
  await lowerPriority(process.pid);
}
