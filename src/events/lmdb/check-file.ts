import { fstatSync, statSync } from 'node:fs';
import { LogCorrupt } from '../event-log.ts';
import { unlessDamaged } from './damage.ts';
import { NumberSet } from './number-set.ts';
import { lastCommitOf } from './pages/log-file.ts';
import { readMetas } from './pages/meta.ts';
import { damagedPage } from './pages/page.ts';
import type { Snapshot } from './pages/snapshot.ts';
import { visitFreePages, walk } from './pages/walk.ts';

// A damaged page crashes LMDB, or makes it overwrite sound pages. These checks cover what LMDB reads when it writes.

/**
 * The file may be this many pages shorter than its header says, because LMDB does not write trailing pages that a transaction allocated and
 * freed.
 */
const logFileSlackPages = 16;

export function isMissingOrEmpty(path: string): boolean {
  return !statSync(path, { throwIfNoEntry: false })?.size;
}

/** @throws {LogCorrupt} if the file is too short, or lacks the pages that its header refers to. */
export function assertNotTruncated(fd: number): void {
  const meta = unlessDamaged(() => readMetas(fd)[0]);
  if (meta === undefined) return;
  const { lastPage, pageBytes, main, free } = meta;
  const roots = [main, free].filter(({ depth, root }) => depth > 0 && root <= lastPage).map(({ root }) => root);
  // Read the size after the header, because another process may be writing and the file only grows.
  const { size } = fstatSync(fd);
  if (size < (Math.max(lastPage - logFileSlackPages, ...roots) + 1) * pageBytes)
    throw new LogCorrupt(`the file is truncated: it has ${size} of ${(lastPage + 1) * pageBytes} bytes`);
}

/**
 * Checks the pages that any transaction may read, and returns a hash of the free ones.
 * @throws {LogCorrupt}
 */
export function checkWritePath(snapshot: Snapshot): number {
  lastCommitOf(snapshot);
  snapshot.seek(snapshot.tables.about, 'last');
  let hash = 0;
  visitFreePages(snapshot, (first, count) => (hash = Math.imul(Math.imul(hash, 31) + first, 31) + count));
  return hash;
}

/**
 * Checks that no page in use counts as free. It reads only the branches, and leaves a damaged one to the read that needs it.
 * @throws {LogCorrupt}
 */
export function assertPagesAllocated(snapshot: Snapshot): void {
  const { meta, tables } = snapshot;
  const free = new NumberSet();
  visitFreePages(snapshot, (first, count) => free.add(first, count));
  const assertInUse = (page: number, parent: number) => {
    if (page > meta.lastPage) throw damagedPage(parent);
    if (free.has(page)) throw new LogCorrupt(`page ${page} is both in use and free`);
  };
  for (const table of [meta.main, meta.free, ...Object.values(tables)]) {
    if (table.depth > 0) assertInUse(table.root, meta.main.root);
    for (const branch of walk(snapshot, table, { heightMin: 2, onDamage: () => {} }))
      for (let index = 0; index < branch.count; index += 1) assertInUse(branch.child(index), branch.number);
  }
}
