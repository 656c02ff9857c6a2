import { LogCorrupt } from '../../event-log.ts';
import { pageTypes, readBytes, typeOf, uint64At } from './page.ts';

// The first two pages are meta pages, which transactions overwrite in turn. Their fields (MDB_meta in mdb.c) are at these offsets:
// magic 24, version 28, address 32, the table of free pages 48, the main table 96, last page 144, transaction 152.
// A table's record (MDB_db) has its flags at 4, depth at 6, number of entries at 32 and root at 40. The first also holds the page size.

const magic = 0xbeefc0de;
const version = 2;
const metaBytes = 160;
export const transactionAt = 152;
export const tableRecordBytes = 48;
export const pageSizes = [4096, 8192, 16_384, 32_768, 65_536];
/** MDB_INTEGERKEY and MDB_NOSUBDIR. */
const freeTableFlags = 0x4008;
/** The size of the stack of an LMDB cursor. */
const depthMax = 32;

export interface Table {
  /** The main table lists the named ones. The keys of the free table are little-endian transaction ids. */
  readonly kind: 'free' | 'main' | 'named';
  /** 0 if the table is empty. */
  readonly depth: number;
  readonly root: number;
  readonly entries: number;
}

export interface Meta {
  readonly pageBytes: number;
  readonly transaction: number;
  readonly lastPage: number;
  readonly free: Table;
  readonly main: Table;
}

export const damagedHeader = () => new LogCorrupt('the file is not a Starling event log, or its header is damaged');

/**
 * Both pages must be intact. LMDB would use the remaining one, and so might silently undo the last transaction.
 * @throws {LogCorrupt}
 */
export function readMetas(fd: number): readonly [newest: Meta, previous: Meta] {
  const even = readMeta(fd, 0);
  const odd = readMeta(fd, even.pageBytes);
  const [newest, previous] = odd.transaction > even.transaction ? [odd, even] : [even, odd];
  // A new file has no previous transaction, and neither has LMDB's compact copy, which backups up to 0.5.0 contain.
  const isFirst = previous.transaction === 0 && previous.main.depth === 0;
  const follows = isFirst || newest.transaction === previous.transaction + 1;
  const isInTurn = newest === (newest.transaction % 2 === 0 ? even : odd) && newest.transaction > 0 === newest.main.depth > 0;
  if (odd.pageBytes !== even.pageBytes || !follows || !isInTurn || !Number.isSafeInteger(newest.transaction)) throw damagedHeader();
  return [newest, previous];
}

/** @throws {LogCorrupt} */
export function readMeta(fd: number, at: number): Meta {
  const bytes = readBytes(fd, at, metaBytes);
  const pageBytes = bytes.readUInt32LE(48);
  const isMeta = typeOf(bytes) === pageTypes.meta && bytes.readUInt32LE(24) === magic && bytes.readUInt32LE(28) === version;
  if (!isMeta || uint64At(bytes, 32) !== 0 || !pageSizes.includes(pageBytes)) throw damagedHeader();
  const [free, main] = [parseTable(bytes, 48, 'free'), parseTable(bytes, 96, 'main')];
  return { pageBytes, transaction: uint64At(bytes, transactionAt), lastPage: uint64At(bytes, 144), free, main };
}

/** @throws {LogCorrupt} */
export function parseTable(bytes: Buffer, at: number, kind: Table['kind']): Table {
  const [flags, depth] = [bytes.readUInt16LE(at + 4), bytes.readUInt16LE(at + 6)];
  const hasRoot = bytes.readInt32LE(at + 40) !== -1 || bytes.readInt32LE(at + 44) !== -1;
  if (flags !== (kind === 'free' ? freeTableFlags : 0) || depth > depthMax || hasRoot !== depth > 0) throw damagedHeader();
  return { kind, depth, root: uint64At(bytes, at + 40), entries: uint64At(bytes, at + 32) };
}
