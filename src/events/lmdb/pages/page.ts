import { readSync } from 'node:fs';
import { LogCorrupt } from '../../event-log.ts';

// LMDB's pages, as in mdb.c of lmdb-js. The fields are little-endian, with their sizes in bytes:
//   page  its number (8); the transaction that wrote it (8); unused (2); type (2); start and end of its free space (2 each);
//         the offsets of its nodes in key order (2 each); free space; the nodes
//   node  in a leaf: value size (4); flags (2); key size (2); key; value
//         in a branch: child page (6); key size (2); the child's first key, which is omitted for the first child
// A large value follows the header of an overflow page. Its node has that page, its transaction and the number of pages (8 each).

export const pageHeaderBytes = 24;
export const nodeHeaderBytes = 8;
export const pageTypes = { branch: 1, leaf: 2, overflow: 4, meta: 8 } as const;
export const nodeFlags = { overflow: 1, table: 2 } as const;
const overflowReferenceBytes = 24;

/** Loses precision only for values that no intact file contains. */
export const uint64At = (bytes: Buffer, at: number) => bytes.readUInt32LE(at) + bytes.readUInt32LE(at + 4) * 2 ** 32;
export const transactionOf = (page: Buffer) => uint64At(page, 8);
export const typeOf = (page: Buffer) => page.readUInt16LE(18);
export const damagedPage = (number: number) => new LogCorrupt(`page ${number} is damaged`);

/**
 * The result is not a part of Node's buffer pool, because a cached page would keep 16 times its size alive.
 * @throws {LogCorrupt} if the file ends too early, or the disk cannot read that part.
 */
export function readBytes(fd: number, at: number, length: number, bytes: Buffer = Buffer.allocUnsafeSlow(length)): Buffer {
  try {
    if (readSync(fd, bytes, 0, length, at) === length) return bytes;
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== 'EIO') throw cause;
    throw new LogCorrupt(`the disk cannot read the file at byte ${at}`, { cause });
  }
  throw new LogCorrupt('the file is truncated');
}

/** A branch or leaf whose nodes are known to lie within it. */
export class Page {
  readonly bytes: Buffer;
  readonly number: number;
  readonly isLeaf: boolean;
  readonly count: number;

  /** @throws {LogCorrupt} */
  constructor(bytes: Buffer, number: number) {
    this.bytes = bytes;
    this.number = number;
    this.isLeaf = typeOf(bytes) === pageTypes.leaf;
    this.count = this.#uint16(20) / 2;
    if (uint64At(bytes, 0) !== number || !(this.isLeaf || typeOf(bytes) === pageTypes.branch) || !this.#isFilledByNodes())
      throw damagedPage(number);
  }

  key(index: number): Buffer {
    return this.bytes.subarray(this.#node(index) + nodeHeaderBytes, this.valueAt(index));
  }

  /** Compares a node's key with another. This loop is several times faster than `Buffer.compare` for short keys. */
  compare(index: number, other: Buffer, from = 0, to = other.length): number {
    const { bytes } = this;
    let at = this.#node(index) + nodeHeaderBytes;
    const end = at + this.#uint16(at - 2);
    for (; at < end && from < to; at += 1, from += 1) if (bytes[at] !== other[from]) return bytes[at]! - other[from]!;
    return end - at - (to - from);
  }

  compareWith(index: number, other: Page, otherIndex: number): number {
    return this.compare(index, other.bytes, other.#node(otherIndex) + nodeHeaderBytes, other.valueAt(otherIndex));
  }

  /** Returns the last node whose key is at most `key`. In a leaf, that may be -1. */
  search(key: Buffer): number {
    let low = this.isLeaf ? 0 : 1;
    for (let high = this.count; low < high;) {
      const middle = (low + high) >> 1;
      if (this.compare(middle, key) <= 0) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  child(index: number): number {
    return this.bytes.readUIntLE(this.#node(index), 6);
  }

  flags(index: number): number {
    return this.#uint16(this.#node(index) + 4);
  }

  valueAt(index: number): number {
    const node = this.#node(index);
    return node + nodeHeaderBytes + this.#uint16(node + 6);
  }

  valueBytes(index: number): number {
    return this.bytes.readUInt32LE(this.#node(index));
  }

  /** LMDB leaves no gaps between nodes, so this also notices a wrong count or size. */
  #isFilledByNodes(): boolean {
    const { count, bytes } = this;
    const start = pageHeaderBytes + this.#uint16(22);
    if (!Number.isInteger(count) || count === 0 || pageHeaderBytes + 2 * count > start || start > bytes.length) return false;
    let filled = start;
    // Each node ends where another starts, so all these offsets cancel out.
    let edges = start ^ bytes.length;
    for (let index = 0; index < count; index += 1) {
      const node = this.#node(index);
      if (node < start || node + nodeHeaderBytes > bytes.length) return false;
      let end = this.valueAt(index);
      if (this.isLeaf) end += this.flags(index) === nodeFlags.overflow ? overflowReferenceBytes : this.valueBytes(index);
      if (end > bytes.length) return false;
      end += end & 1;
      filled += end - node;
      edges ^= node ^ end;
    }
    return filled === bytes.length && edges === 0;
  }

  #node(index: number): number {
    return pageHeaderBytes + this.#uint16(pageHeaderBytes + 2 * index);
  }

  #uint16(at: number): number {
    return this.bytes[at]! | (this.bytes[at + 1]! << 8);
  }
}
