import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { open } from 'lmdb';
import { cpuSecondsOf } from './cpu.ts';
import type { Sample } from './measure/sides.ts';

/**
 * The baseline for the import: plain LMDB with one entry per commit and `inFlight` concurrent writes, each awaited until it is synced. It
 * has no streams, versions or readers.
 */
export async function measureLogBaseline(options: { folder: string; commits: readonly Uint8Array[]; inFlight: number }): Promise<Sample> {
  const { folder, commits, inFlight } = options;
  const directory = await mkdtemp(join(folder, 'log-baseline-'));
  // With overlapping sync a write would count as done before it is on disk.
  const environment = open({
    path: join(directory, 'baseline.mdb'),
    noSubdir: true,
    overlappingSync: false,
    encoding: 'binary',
    keyEncoding: 'uint32',
    mapSize: 2 ** 30,
  });
  try {
    let next = 0;
    const appendInTurn = async () => {
      while (next < commits.length) {
        const number = next++;
        await environment.put(number, commits[number]);
      }
    };
    const [cpuBefore, startedAt] = [cpuSecondsOf(process.pid), performance.now()];
    await Promise.all(Array.from({ length: inFlight }, appendInTurn));
    const seconds = (performance.now() - startedAt) / 1_000;
    return { operations: commits.length, seconds, cpuSeconds: cpuSecondsOf(process.pid) - cpuBefore };
  } finally {
    await environment.close();
    await rm(directory, { recursive: true, force: true });
  }
}
