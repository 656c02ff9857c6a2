import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, truncateSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { openEnvironment } from '../../src/events/lmdb/environment.ts';
import type { Random } from '../../src/platform/random.ts';

/** LMDB takes it from the operating system. It comes from a new file, because a damaged one may not tell. */
export const pageBytes: number = await measurePage();

async function measurePage(): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'starling-page-'));
  const environment = openEnvironment(join(folder, 'empty.mdb'));
  const { pageSize } = environment.getStats() as { pageSize: number };
  await environment.close();
  rmSync(folder, { recursive: true });
  return pageSize;
}

/** Writes in place, so that a process that has the file open sees the change. */
export function overwrite(path: string, at: number, bytes: Uint8Array): void {
  const fd = openSync(path, 'r+');
  writeSync(fd, bytes, 0, bytes.length, at);
  closeSync(fd);
}

export function flipBit(path: string, at: number, bit = 0): void {
  overwrite(path, at, Buffer.of((readFileSync(path)[at] ?? 0) ^ (1 << bit)));
}

export function zeroPageAt(path: string, at: number): void {
  overwrite(path, at - (at % pageBytes), Buffer.alloc(pageBytes));
}

/** Flips a bit, zeroes a page or truncates the file, and says which. It prefers the few bytes that hold LMDB's own structures. */
export function damageAtRandom(path: string, random: Random): string {
  const below = (limit: number) => Math.floor(random.float() * limit);
  const oneOf = (...choices: number[]) => choices[below(choices.length)]!;
  const bytes = readFileSync(path);
  const pages = Array.from({ length: Math.ceil(bytes.length / pageBytes) }, (_, page) =>
    bytes.subarray(page * pageBytes, (page + 1) * pageBytes),
  );
  const used = [...pages.keys()].filter((page) => page === 0 || pages[page]!.some((byte) => byte !== 0));
  const structural = used.filter(
    (page) => page < 2 || pages[page]![18] === 1 || (pages[page]![18] === 2 && !pages[page]!.includes('[1,"')),
  );
  const start = (oneOf(oneOf(...used), oneOf(...structural)) ?? 0) * pageBytes;
  const kind = below(10);
  if (kind === 0) {
    const size = Math.max(0, oneOf(start, start + below(pageBytes), bytes.length - (1 + below(6)) * pageBytes));
    truncateSync(path, size);
    return `${basename(path)} cut to ${size} bytes`;
  }
  if (kind < 3) {
    zeroPageAt(path, start);
    return `${basename(path)} zeroed at ${start}`;
  }
  const within = start < 2 * pageBytes ? below(168) : oneOf(below(40), pageBytes - 1 - below(200), below(pageBytes));
  const bit = below(8);
  flipBit(path, start + within, bit);
  return `${basename(path)} flipped at ${start} + ${within}, bit ${bit}`;
}
