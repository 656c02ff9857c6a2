import { createHash } from 'node:crypto';
import { readdir, writeFile } from 'node:fs/promises';
import { constants, setPriority } from 'node:os';
import { join } from 'node:path';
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
    .catch((error: unknown): Outcome => (error instanceof MediaRefused ? { refused: error.code } : { failed: String(error) }))
    .then((outcome) => process.send!(outcome));
});

async function work({ path, folder, crop }: Job): Promise<Outcome> {
  const { original, small, ...facts } = await encode(path, crop).catch((error: unknown) => {
    throw error instanceof MediaRefused ? error : new MediaRefused('media-unreadable');
  });
  const files = { original: await write(join(folder, 'original'), original), small: await write(join(folder, 'small'), small) };
  return { encoded: { ...facts, files } };
}

async function write(path: string, content: Buffer) {
  await writeFile(path, content, { mode: 0o600 });
  return { bytes: content.length, sha256: createHash('sha256').update(content).digest('hex') };
}

/** Others get the CPU first, and this process is the first to go when memory runs out. The lowest priority would starve on a busy machine. */
async function stepBack(): Promise<void> {
  await writeFile('/proc/self/oom_score_adj', '1000').catch(() => undefined);
  // On Linux each thread has a priority of its own.
  for (const thread of await readdir('/proc/self/task').catch(() => [0])) {
    try {
      setPriority(Number(thread), constants.priority.PRIORITY_BELOW_NORMAL);
    } catch {
      // It is lower already.
    }
  }
}
