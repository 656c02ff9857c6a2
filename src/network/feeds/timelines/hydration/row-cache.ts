import { SharedLoader } from '../../../../gateway/shared-loader.ts';
import { SecondChanceCache, type Slot } from '../../../../platform/collections/second-chance-cache.ts';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { AccountDeletions } from './deletions.ts';
import { scaledCacheSize } from '../../../../platform/machine-memory.ts';

/** The standard size limit for each kind of row in the hydration cache. */
const kindBytesMax = 12 * 1024 ** 2;

/** A row's estimated overhead, in addition to its contents. */
const bytesPerRow = 200;

export type Link = Pick<Slot<unknown>, 'use'>;

/** A read-through cache. All misses in one turn of the event loop share a query. A missing row is cached as null. */
export class RowCache<Id extends string, Row extends object> {
  readonly #cache: SecondChanceCache<Id, { readonly row: Row | null; readonly round: number }>;
  readonly #bytesOf: (row: Row | null) => number;
  readonly #inFlight = new Map<Id, Promise<Row | null>>();
  readonly #loader: SharedLoader<Id, Row | null>;
  readonly #rounds: Pick<AccountDeletions, 'round' | 'tryReload'>;

  constructor(
    read: (ids: readonly Id[]) => Promise<ReadonlyMap<Id, Row>>,
    rounds: Pick<AccountDeletions, 'round' | 'tryReload'>,
    bytesMax = kindBytesMax,
    bytesOf = (row: Row | null): number => 2 * JSON.stringify(row).length,
  ) {
    this.#cache = new SecondChanceCache(scaledCacheSize(bytesMax));
    this.#bytesOf = bytesOf;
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
    return this.#cache.get(id)?.row;
  }

  /** Tells its holder whether `row` is still cached. Undefined if it is not, or is from an earlier round. */
  linkTo(id: Id, row: Row): Link | undefined {
    const slot = this.#cache.slotOf(id);
    return slot?.value.row === row && slot.value.round === this.#rounds.round ? slot : undefined;
  }

  /** Updates a row only if it is cached, and keeps its round. */
  replace(id: Id, row: Row): void {
    const cached = this.#cache.get(id);
    if (cached) this.#set(id, row, cached.round);
  }

  /** Caches the initial value of a new row. If the row has already been read, that value may be newer, so both are dropped. */
  prime(id: Id, row: Row): void {
    if (this.#cache.get(id) || this.#inFlight.has(id)) this.invalidate(id);
    else this.#set(id, row, this.#rounds.round);
  }

  invalidate(...ids: readonly Id[]): void {
    for (const id of ids) {
      this.#cache.delete(id);
      this.#inFlight.delete(id);
    }
  }

  invalidateAll(): void {
    this.#cache.clear();
    this.#inFlight.clear();
  }

  #set(id: Id, row: Row | null, round: number): void {
    this.#cache.set(id, { row, round }, bytesPerRow + this.#bytesOf(row));
  }

  #read(id: Id): Promise<Row | null> {
    const { round } = this.#rounds;
    const reading = this.#loader.load(id);
    this.#inFlight.set(id, reading);
    // A row that was invalidated during its query may be stale, so it is not cached.
    const end = () => this.#inFlight.get(id) === reading && this.#inFlight.delete(id);
    reading.then((row) => end() && this.#set(id, row, round), end);
    return reading;
  }
}
