import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { lowerPriority } from '../platform/disk/process-priority.ts';
import type { Drawing, Job, Outcome } from './decoder.ts';
import { drawBlurhash, drawSvg, encode } from './encode.ts';
import { MediaError } from './image.ts';

// The child process started by `decoder.ts`. It sends one result for each job.

await deprioritize();
// Ctrl-C signals the whole process group, but the node must be able to finish in-flight uploads.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => undefined);
// An ordinary exit would wait for libvips.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
process.on('message', (job: Job | Drawing) => {
  void ('svg' in job ? draw(job) : runJob(job))
    .catch((error: unknown): Outcome =>
      error instanceof MediaError ? { rejected: error.code, message: error.reason } : { failed: String(error) },
    )
    .then((outcome) => process.send!(outcome));
});

async function runJob({ path, folder, crop, pixelsPerByteMax, placeholder }: Job): Promise<Outcome> {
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
