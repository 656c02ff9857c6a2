import type { LogCorrupt } from '../../event-log.ts';
import { unlessDamaged } from '../damage.ts';
import type { Table } from './meta.ts';
import { damagedPage, uint64At, type Page } from './page.ts';
import type { Snapshot } from './snapshot.ts';

interface WalkOptions {
  /** With 2, only branches are read. */
  readonly heightMin?: number;
  /** Makes the walk skip damaged pages instead of throwing. */
  readonly onDamage?: (error: LogCorrupt) => void;
}

/** Yields a table's pages in key order. */
export function* walk(
  snapshot: Snapshot,
  table: Table,
  options: WalkOptions = {},
  number = table.root,
  height = table.depth,
): Generator<Page> {
  if (height < (options.heightMin ?? 1)) return;
  const read = () => snapshot.page(table, number, height);
  const page = options.onDamage ? unlessDamaged(read, options.onDamage) : read();
  if (page === undefined) return;
  yield page;
  if (height === (options.heightMin ?? 1)) return;
  for (let index = 0; index < page.count; index += 1) yield* walk(snapshot, table, options, page.child(index), height - 1);
}

/**
 * Visits the runs of pages that LMDB may overwrite. A value in their table is a count, followed by that many 8-byte entries: a page, a
 * negated length followed by the first page of a run, or an unused 0.
 * @throws {LogCorrupt}
 */
export function visitFreePages(snapshot: Snapshot, visit: (first: number, count: number) => void): void {
  const { free, lastPage, transaction } = snapshot.meta;
  let previous = 0;
  for (const page of walk(snapshot, free)) {
    for (let index = 0; page.isLeaf && index < page.count; index += 1) {
      const [key, list] = [page.key(index), snapshot.value({ page, index })];
      const freedBy = key.length === 8 ? uint64At(key, 0) : 0;
      const end = list.length < 8 ? Infinity : 8 * (uint64At(list, 0) + 1);
      if (freedBy <= previous || freedBy > transaction || end > list.length) throw damagedPage(page.number);
      previous = freedBy;
      for (let at = 8, count = 1; at < end; at += 8) {
        const entry = list.readUInt32LE(at) + list.readInt32LE(at + 4) * 2 ** 32;
        if (entry === 1 || entry < -lastPage || entry + count - 1 > lastPage) throw damagedPage(page.number);
        if (entry > 0) visit(entry, count);
        count = entry < 0 ? -entry : 1;
      }
    }
  }
}
