import type { Page } from './page.ts';

/** The size of each of the two generations. Branches are used so often that they stay. */
const generationBytesMax = 4 * 1024 * 1024;

export interface CachedPage {
  readonly page: Page;
  /** The snapshot that last found these bytes in the file. Another one must read them again, but need not check them again. */
  seenBy: object;
}

/** Keeps the recently used pages of one file. */
export class PageCache {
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
}
