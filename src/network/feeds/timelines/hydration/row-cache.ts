import DataLoader from 'dataloader';
import { LRUCache } from 'lru-cache';
import { sharedByRequests } from '../../../model/shared-statement.ts';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import { AccountDeletions } from './deletions.ts';

// What a page shows around its entries: counts, marks, people, and the posts that are answered or quoted. Each fact is read from PostgreSQL once, and
// forgotten when the follower of the log brings an event that changes it. Only a new post brings its own. None is about a viewer and a post together,
// so a page that somebody sees for the first time needs no statement either.
// Who may see what is decided for each request; a test holds these rules against those in SQL.

/** Room for each of the four kinds. What was not asked for longest goes first. */
const kindBytesMax = 12 * 1024 ** 2;

/** What a fact takes besides twice the length of its JSON. */
const bytesPerRow = 200;

/** One kind of facts. What all requests miss in one turn is read together. Null: there is no such row. */
export class RowCache<Id extends string, Row extends object> {
  readonly #known: LRUCache<Id, { readonly row: Row | null; readonly round: number }>;
  readonly #reading = new Map<Id, Promise<Row | null>>();
  readonly #loader: DataLoader<Id, Row | null>;
  readonly #rounds: Pick<AccountDeletions, 'round' | 'mayRenew'>;

  constructor(
    read: (ids: readonly Id[]) => Promise<ReadonlyMap<Id, Row>>,
    rounds: Pick<AccountDeletions, 'round' | 'mayRenew'>,
    bytesMax = kindBytesMax,
  ) {
    this.#known = new LRUCache({ maxSize: bytesMax, sizeCalculation: ({ row }) => bytesPerRow + 2 * JSON.stringify(row).length });
    this.#loader = new DataLoader((ids) => read(ids).then((found) => ids.map((id) => found.get(id) ?? null)), sharedByRequests);
    this.#rounds = rounds;
  }

  get(id: Id): MaybePromise<Row | null> {
    const known = this.#known.get(id);
    if (known === undefined) return this.#reading.get(id) ?? this.#read(id);
    if (known.round === this.#rounds.round || !this.#rounds.mayRenew()) return known.row;
    this.#known.delete(id);
    return this.#read(id);
  }

  /** Reads nothing. */
  peek(id: Id): Row | null | undefined {
    return this.#known.peek(id)?.row;
  }

  /** Only a fact that is known. It stays in its round. */
  replace(id: Id, row: Row): void {
    const known = this.#known.peek(id);
    if (known) this.#known.set(id, { row, round: known.round });
  }

  /** Keeps the first value of a new row. If the row was read already, that may be newer, so both are dropped. */
  prime(id: Id, row: Row): void {
    if (this.#known.has(id) || this.#reading.has(id)) this.forget(id);
    else this.#known.set(id, { row, round: this.#rounds.round });
  }

  forget(...ids: readonly Id[]): void {
    for (const id of ids) {
      this.#known.delete(id);
      this.#reading.delete(id);
    }
  }

  forgetAll(): void {
    // It takes its time also where it is empty, and deletions come in thousands.
    if (this.#known.size > 0) this.#known.clear();
    this.#reading.clear();
  }

  #read(id: Id): Promise<Row | null> {
    const { round } = this.#rounds;
    const reading = this.#loader.load(id);
    this.#reading.set(id, reading);
    // What was forgotten while it was read may be old already.
    const end = () => this.#reading.get(id) === reading && this.#reading.delete(id);
    reading.then((row) => end() && this.#known.set(id, { row, round }), end);
    return reading;
  }
}
