import { fstatSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { limits } from '../../../config/limits.ts';
import { envelopeVersion } from '../../codec.ts';
import { unlessDamaged } from '../damage.ts';
import { headerBytes, isSound, numberBytes } from '../format.ts';
import { nodeHeaderBytes, pageHeaderBytes, readBytes, transactionOf } from '../pages/page.ts';
import { identifyCommit } from './keyless.ts';

const commitStart = Buffer.from(`[${envelopeVersion},"`);
const pagesPerTurn = 64;
const chunkSize = 256;

/** Yields every page that the disk can read. The last one may be incomplete. */
export async function* scanPages(fd: number, pageBytes: number, signal?: AbortSignal): AsyncGenerator<readonly [number, Buffer]> {
  const { size } = fstatSync(fd);
  for (let number = 2; number * pageBytes + pageHeaderBytes < size; number += 1) {
    const page = unlessDamaged(() => readBytes(fd, number * pageBytes, Math.min(pageBytes, size - number * pageBytes)));
    if (page) yield [number, page];
    if (number % pagesPerTurn === 0) await nextTurn();
    signal?.throwIfAborted();
  }
}

/** Finds commits by their first bytes, so that it needs none of LMDB's structures. It keeps 12 bytes for each. */
export class ScannedCommits {
  /** The highest number under which a sound commit is stored. */
  last = 0;
  readonly #fd: number;
  readonly #pageBytes: number;
  readonly #chunks = new Map<number, { readonly offsets: Float64Array; readonly lengths: Uint32Array }>();

  constructor(fd: number, pageBytes: number) {
    this.#fd = fd;
    this.#pageBytes = pageBytes;
  }

  get(commit: number): Buffer | undefined {
    const chunk = this.#chunks.get(Math.floor(commit / chunkSize));
    const length = chunk?.lengths[commit % chunkSize];
    return length ? this.#read(chunk.offsets[commit % chunkSize]!, length) : undefined;
  }

  addPage(number: number, page: Buffer): void {
    for (let at = pageHeaderBytes + headerBytes; (at = page.indexOf(commitStart, at)) >= 0; at += 1) {
      const start = at - headerBytes;
      const offset = number * this.#pageBytes + start;
      const commit = page.readUIntBE(start - numberBytes, numberBytes);
      const length = page.readUInt32LE(start - numberBytes - nodeHeaderBytes);
      // The checksum covers only 32 bits of the number.
      if (commit < 2 ** 32 && start + length <= page.length && isSound(commit, page.subarray(start, start + length))) {
        this.last = Math.max(this.last, commit);
        this.#add(commit, offset, length, page);
        at = start + length;
        continue;
      }
      const found = identifyCommit(page.subarray(start)) ?? (start === pageHeaderBytes ? this.#identifyOverflow(offset) : undefined);
      if (found) this.#add(found.commit, offset, found.length, page);
    }
  }

  #identifyOverflow(offset: number): ReturnType<typeof identifyCommit> {
    const lengthMax = Math.min(limits.commitBytesMax, fstatSync(this.#fd).size - offset);
    for (let length = 2 * this.#pageBytes; ; length *= 2) {
      const bytes = this.#read(offset, Math.min(length, lengthMax));
      const found = bytes && identifyCommit(bytes);
      if (found || length >= lengthMax) return found;
    }
  }

  /** The later transaction wins, because the earlier one may have failed, after which its commit numbers were used again. */
  #add(commit: number, offset: number, length: number, page: Buffer): void {
    const key = Math.floor(commit / chunkSize);
    if (!this.#chunks.has(key)) this.#chunks.set(key, { offsets: new Float64Array(chunkSize), lengths: new Uint32Array(chunkSize) });
    const { offsets, lengths } = this.#chunks.get(key)!;
    const known = offsets[commit % chunkSize]!;
    const rival = known > 0 && this.#read(known - (known % this.#pageBytes), pageHeaderBytes);
    if (rival && transactionOf(rival) >= transactionOf(page)) return;
    offsets[commit % chunkSize] = offset;
    lengths[commit % chunkSize] = length;
  }

  #read(offset: number, length: number): Buffer | undefined {
    return unlessDamaged(() => readBytes(this.#fd, offset, length));
  }
}
