import { SharedLoader } from '../../../../gateway/shared-loader.ts';
import { LRUCache } from 'lru-cache';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { AccountDeletions } from './deletions.ts';
import { scaledCacheSize } from '../../../../platform/machine-memory.ts';

/** The standard size limit for each kind of row in the hydration cache. */
const kindBytesMax = 12 * 1024 ** 2;

/** A row's estimated overhead, in addition to its contents. */
const bytesPerRow = 200;

/** A read-through LRU cache. All misses in one turn of the event loop share a query. A missing row is cached as null. */
export class RowCache<Id extends string, Row extends object> {
  readonly #cache: LRUCache<Id, { readonly row: Row | null; readonly round: number }>;
  readonly #inFlight = new Map<Id, Promise<Row | null>>();
  readonly #loader: SharedLoader<Id, Row | null>;
  readonly #rounds: Pick<AccountDeletions, 'round' | 'tryReload'>;

  constructor(
    read: (ids: readonly Id[]) => Promise<ReadonlyMap<Id, Row>>,
    rounds: Pick<AccountDeletions, 'round' | 'tryReload'>,
    bytesMax = kindBytesMax,
    bytesOf = (row: Row | null): number => 2 * JSON.stringify(row).length,
  ) {
    this.#cache = new LRUCache({ maxSize: scaledCacheSize(bytesMax), sizeCalculation: ({ row }) => bytesPerRow + bytesOf(row) });
    this.#loader = new SharedLoader((ids) => read(ids).then((found) => ids.map((id) => found.get(id) ?? null)));
    this.#rounds = rounds;
  }

  get(id: Id): MaybePromise<Row | null> {
    const cached = this.#cache.get(id);
    if (cached === undefined) return this.#inFlight.get(id) ?? this.#read(id);
    if (cached.round === this.#rounds.round || !this.#rounds.tryReload()) return cached.row;
    this.#cache.delete(id);
    return this.#read(id);
  }

  /** Never queries the database. */
  peek(id: Id): Row | null | undefined {
    return this.#cache.peek(id)?.row;
  }

  /** Updates a row only if it is cached, and keeps its round. */
  replace(id: Id, row: Row): void {
    const cached = this.#cache.peek(id);
    if (cached) this.#cache.set(id, { row, round: cached.round });
  }

  /** Caches the initial value of a new row. If the row has already been read, that value may be newer, so both are dropped. */
  prime(id: Id, row: Row): void {
    if (this.#cache.has(id) || this.#inFlight.has(id)) this.invalidate(id);
    else this.#cache.set(id, { row, round: this.#rounds.round });
  }

  invalidate(...ids: readonly Id[]): void {
    for (const id of ids) {
      this.#cache.delete(id);
      this.#inFlight.delete(id);
    }
  }

  invalidateAll(): void {
    // Clearing is slow even when the cache is empty, and deletions arrive in thousands.
    if (this.#cache.size > 0) this.#cache.clear();
    this.#inFlight.clear();
  }

  #read(id: Id): Promise<Row | null> {
    const { round } = this.#rounds;
    const reading = this.#loader.load(id);
    this.#inFlight.set(id, reading);
    // A row that was invalidated during its query may be stale, so it is not cached.
    const end = () => this.#inFlight.get(id) === reading && this.#inFlight.delete(id);
    reading.then((row) => end() && this.#cache.set(id, { row, round }), end);
    return reading;
  }
}
