import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { lowerPriority } from '../platform/disk/process-priority.ts';
import type { Job, Outcome } from './decoder.ts';
import { encode } from './encode.ts';
import { MediaRefused } from './picture.ts';

// The program that `decoder.ts` starts. It answers each job with one outcome.

await stepBack();
// Ctrl-C reaches the whole group of processes, but the node wants to finish its uploads.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => undefined);
// An ordinary exit would wait for libvips.
process.on('disconnect', () => process.kill(process.pid, 'SIGKILL'));
process.on('message', (job: Job) => {
  void work(job)
    .catch((error: unknown): Outcome =>
      error instanceof MediaRefused ? { refused: error.code, message: error.message } : { failed: String(error) },
    )
    .then((outcome) => process.send!(outcome));
});

async function work({ path, folder, crop }: Job): Promise<Outcome> {
  const { original, small, ...facts } = await encode(path, crop);
  const files = { original: await write(join(folder, 'original'), original), small: await write(join(folder, 'small'), small) };
  return { encoded: { ...facts, files } };
}

async function write(path: string, content: Buffer) {
  await writeFile(path, content, { mode: 0o600 });
  return { bytes: content.length, sha256: createHash('sha256').update(content).digest('hex') };
}

/** Others get the CPU first, and this process is the first to go when memory runs out. */
async function stepBack(): Promise<void> {
  await writeFile('/proc/self/oom_score_adj', '1000').catch(() => undefined);
  await lowerPriority(process.pid);
}
