import { damagedHeader, parseTable, tableRecordBytes, type Meta, type Table } from './meta.ts';
import { PageCache } from './page-cache.ts';
import { damagedPage, nodeFlags, Page, pageHeaderBytes, pageTypes, readBytes, transactionOf, typeOf, uint64At } from './page.ts';

const tableNames = ['about', 'commits', 'heads'] as const;
export type Tables = Readonly<Record<(typeof tableNames)[number], Table>>;
export const emptyTable: Table = { kind: 'named', depth: 0, root: 0, entries: 0 };

export interface PageNode {
  readonly page: Page;
  readonly index: number;
}

export interface Place extends PageNode {
  /** The branch node with the first key of the next leaf, if there is one. */
  readonly next: PageNode | undefined;
}

/** Reads the B-trees of one transaction with plain file reads. Every method throws `LogCorrupt` if it meets a damaged page. */
export class Snapshot {
  readonly meta: Meta;
  /** How often the file was read. */
  reads = 0;
  readonly #fd: number;
  readonly #cache: PageCache;
  /** Where the last lookup ended. Most lookups are for the next commit. */
  #cursor: { readonly table: Table; readonly page: Page; index: number } | undefined;
  #tables: Tables | undefined;

  constructor(fd: number, meta: Meta, cache = new PageCache()) {
    this.#cache = cache;
    this.#fd = fd;
    this.meta = meta;
  }

  get tables(): Tables {
    return (this.#tables ??= this.#readTables());
  }

  /** Returns a copy of the value. */
  get(table: Table, key: Buffer): Buffer | undefined {
    const cursor = this.#cursor;
    if (cursor?.table === table && (cursor.index += 1) < cursor.page.count && cursor.page.compare(cursor.index, key) === 0)
      return Buffer.from(this.value(cursor));
    this.#cursor = undefined;
    const place = this.#seek(table, key, true);
    if (place === undefined || place.index < 0 || place.page.compare(place.index, key) !== 0) return undefined;
    this.#cursor = { table, page: place.page, index: place.index };
    return Buffer.from(this.value(place));
  }

  /** Finds the last entry of a named table whose key is at most `key`. Its index is -1 if all keys are greater. */
  seek(table: Table, key: Buffer | 'last'): Place | undefined {
    return this.#seek(table, key, false);
  }

  #seek(table: Table, key: Buffer | 'last', borrowsLeaf: boolean): Place | undefined {
    let first: PageNode | undefined;
    let next: PageNode | undefined;
    for (let height = table.depth, number = table.root; height > 0; height -= 1) {
      const page = borrowsLeaf && height === 1 ? this.#borrowLeaf(table, number) : this.page(table, number, height);
      const index = key === 'last' ? page.count - 1 : page.search(key);
      if (page.isLeaf) {
        // Nothing is ever deleted from these tables, so a leaf starts with exactly the key that leads to it.
        if (first && page.compareWith(0, first.page, first.index) !== 0) throw damagedPage(number);
        if (next && page.compareWith(page.count - 1, next.page, next.index) >= 0) throw damagedPage(number);
        return { page, index, next };
      }
      if (index > 0) first = { page, index };
      if (index + 1 < page.count) next = { page, index: index + 1 };
      number = page.child(index);
    }
    return undefined;
  }

  /** `height` is 1 for a leaf. */
  page(table: Table, number: number, height: number): Page {
    const { pageBytes } = this.meta;
    const cached = this.#cache.get(number);
    if (cached && cached.seenBy !== this && cached.page.bytes.equals(this.#read(number, pageBytes, this.#cache.scratch(pageBytes))))
      cached.seenBy = this;
    let page = cached?.seenBy === this ? cached.page : undefined;
    if (page === undefined) {
      page = new Page(this.#read(number, pageBytes), number);
      if (!belongsTo(table, page)) throw damagedPage(number);
      this.#cache.set({ page, seenBy: this });
    }
    if (page.isLeaf !== (height === 1)) throw damagedPage(number);
    return page;
  }

  /** The page is valid only until the next call. */
  #borrowLeaf(table: Table, number: number): Page {
    const slot = this.#cache.slot(number, this.meta.pageBytes);
    if (slot.page?.number === number && slot.seenBy === this) return slot.page;
    slot.page = undefined;
    const page = new Page(this.#read(number, this.meta.pageBytes, slot.bytes), number);
    if (!page.isLeaf || !belongsTo(table, page)) throw damagedPage(number);
    slot.seenBy = this;
    return (slot.page = page);
  }

  value({ page, index }: PageNode): Buffer {
    const [at, length] = [page.valueAt(index), page.valueBytes(index)];
    if (page.flags(index) !== nodeFlags.overflow) return page.bytes.subarray(at, at + length);
    const [number, pages] = [uint64At(page.bytes, at), uint64At(page.bytes, at + 16)];
    if (pageHeaderBytes + length > pages * this.meta.pageBytes) throw damagedPage(page.number);
    const bytes = this.#read(number, pageHeaderBytes + length);
    if (uint64At(bytes, 0) !== number || typeOf(bytes) !== pageTypes.overflow || bytes.readUInt32LE(20) !== pages)
      throw damagedPage(number);
    return bytes.subarray(pageHeaderBytes);
  }

  #read(number: number, length: number, into?: Buffer): Buffer {
    const { pageBytes, lastPage, transaction } = this.meta;
    const end = number * pageBytes + length;
    if (end > (lastPage + 1) * pageBytes || !Number.isSafeInteger(end)) throw damagedPage(number);
    this.reads += 1;
    const bytes = readBytes(this.#fd, number * pageBytes, length, into);
    if (transactionOf(bytes) > transaction) throw damagedPage(number);
    return bytes;
  }

  #readTables(): Tables {
    const { main, transaction } = this.meta;
    const tables = { about: emptyTable, commits: emptyTable, heads: emptyTable };
    if (main.depth === 0) return tables;
    const page = this.page(main, main.root, main.depth);
    // Every transaction rewrites this page, so an older one is a stale copy. All pages of a compact copy have transaction 1.
    if (transactionOf(page.bytes) !== transaction && (transactionOf(page.bytes) !== 1 || page.count < tableNames.length))
      throw damagedHeader();
    for (let index = 0; index < page.count; index += 1) {
      const name = tableNames[index];
      if (!name || page.key(index).toString() !== `${name}\0` || page.valueBytes(index) !== tableRecordBytes) throw damagedPage(main.root);
      tables[name] = parseTable(page.bytes, page.valueAt(index), 'named');
    }
    return tables;
  }
}

/** Checks the order of the keys, and the flags that would make LMDB treat a value as a structure. */
function belongsTo({ kind }: Table, page: Page): boolean {
  const first = page.isLeaf ? 0 : 1;
  for (let index = first; index < page.count; index += 1) {
    if (page.isLeaf && (kind === 'main' ? page.flags(index) !== nodeFlags.table : page.flags(index) > nodeFlags.overflow)) return false;
    if (kind !== 'free' && index > first && page.compareWith(index - 1, page, index) >= 0) return false;
  }
  return true;
}
