import { closeSync, constants, fstatSync, openSync, readFileSync, readSync, statfsSync } from 'node:fs';
import { seededRandom } from '../../src/platform/random.ts';
import type { Percentiles } from '../load.ts';
import { percentilesOf } from '../percentiles.ts';
import { descendantsOf } from '../processes.ts';

/** The size of PostgreSQL's pages. */
const pageBytes = 8_192;
const samples = 1_000;
/** See statfs(2). */
const tmpfsType = 0x01_02_19_94;

export const isInMemory = (folder: string): boolean => statfsSync(folder).type === tmpfsType;

/** Reads random pages of a file one at a time, bypassing the page cache. Returns the latency in milliseconds. */
export function measureReadLatency(path: string): Percentiles {
  const file = openSync(path, constants.O_RDONLY | constants.O_DIRECT);
  try {
    // Direct reads need an aligned buffer, and Node maps resizable ones at a page boundary.
    const page = new Uint8Array(new ArrayBuffer(pageBytes, { maxByteLength: pageBytes }));
    const [pages, random] = [Math.floor(fstatSync(file).size / pageBytes), seededRandom(1)];
    return percentilesOf(
      Array.from({ length: samples }, () => {
        const startedAt = performance.now();
        readSync(file, page, 0, pageBytes, Math.floor(random.float() * pages) * pageBytes);
        return performance.now() - startedAt;
      }),
    );
  } finally {
    closeSync(file);
  }
}

/** The pages that a server has read from the disk, as opposed to the page cache. The kernel adds exited children to their parent. */
export function pagesReadBy(pid: number): number {
  return [pid, ...descendantsOf(pid).map((child) => child.pid)].reduce((sum, each) => sum + bytesReadBy(each), 0) / pageBytes;
}

function bytesReadBy(pid: number): number {
  try {
    return Number(/^read_bytes: (\d+)$/m.exec(readFileSync(`/proc/${pid}/io`, 'utf8'))![1]);
  } catch {
    // The process has just exited.
    return 0;
  }
}
