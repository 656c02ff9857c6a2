import type { Page } from './page.ts';

/** The size of each of the two generations. Branches are used so often that they stay. */
const generationBytesMax = 4 * 1024 * 1024;

export interface CachedPage {
  readonly page: Page;
  /** The snapshot that last found these bytes in the file. Another one must read them again, but need not check them again. */
  seenBy: object;
}

interface Slot {
  readonly bytes: Buffer;
  page?: Page | undefined;
  seenBy?: object;
}

const slotCount = 512;

/** Keeps the recently used pages of one file. */
export class PageCache {
  readonly #slots: (Slot | undefined)[] = Array.from({ length: slotCount });
  #newer = new Map<number, CachedPage>();
  #older = new Map<number, CachedPage>();
  #scratch: Buffer | undefined;

  get(number: number): CachedPage | undefined {
    const recent = this.#newer.get(number);
    if (recent) return recent;
    const old = this.#older.get(number);
    if (old) this.set(old);
    return old;
  }

  set(cached: CachedPage): void {
    if (this.#newer.size * cached.page.bytes.length >= generationBytesMax) [this.#older, this.#newer] = [this.#newer, new Map()];
    this.#newer.set(cached.page.number, cached);
  }

  /** Returns a reusable buffer for one page, because allocating one costs as much as reading it. */
  scratch(pageBytes: number): Buffer {
    return this.#scratch?.length === pageBytes ? this.#scratch : (this.#scratch = Buffer.allocUnsafeSlow(pageBytes));
  }

  /**
   * A reusable buffer for a leaf of commits. If those were cached like other pages, a scan would leave 50 MB of evicted buffers, which only
   * a full garbage collection frees.
   */
  slot(number: number, pageBytes: number): Slot {
    return (this.#slots[number % slotCount] ??= { bytes: Buffer.allocUnsafeSlow(pageBytes) });
  }
}
