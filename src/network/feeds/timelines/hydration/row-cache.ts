import DataLoader from 'dataloader';
import { LRUCache } from 'lru-cache';
import { sharedByRequests } from '../../../model/shared-statement.ts';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import { Departures } from './deletions.ts';

// What a page shows around its entries: counts, marks, people, and the posts that are answered or quoted. Each fact is read from PostgreSQL once, and
// forgotten when the follower of the log brings an event that changes it. Only a new post brings its own. None is about a viewer and a post together,
// so a page that somebody sees for the first time needs no statement either.
// Who may see what is decided for each request; a test holds these rules against those in SQL.

/** Room for each of the four kinds. What was not asked for longest goes first. */
const kindBytesMax = 12 * 1024 ** 2;

/** What a fact takes besides twice the length of its JSON. */
const bytesPerFact = 200;

/** One kind of facts. What all requests miss in one turn is read together. Null: there is no such row. */
export class Remembered<Id extends string, Fact extends object> {
  readonly #known: LRUCache<Id, { readonly fact: Fact | null; readonly round: number }>;
  readonly #reading = new Map<Id, Promise<Fact | null>>();
  readonly #loader: DataLoader<Id, Fact | null>;
  readonly #rounds: Pick<Departures, 'round' | 'mayRenew'>;

  constructor(
    read: (ids: readonly Id[]) => Promise<ReadonlyMap<Id, Fact>>,
    rounds: Pick<Departures, 'round' | 'mayRenew'>,
    bytesMax = kindBytesMax,
  ) {
    this.#known = new LRUCache({ maxSize: bytesMax, sizeCalculation: ({ fact }) => bytesPerFact + 2 * JSON.stringify(fact).length });
    this.#loader = new DataLoader((ids) => read(ids).then((found) => ids.map((id) => found.get(id) ?? null)), sharedByRequests);
    this.#rounds = rounds;
  }

  get(id: Id): MaybePromise<Fact | null> {
    const known = this.#known.get(id);
    if (known === undefined) return this.#reading.get(id) ?? this.#read(id);
    if (known.round === this.#rounds.round || !this.#rounds.mayRenew()) return known.fact;
    this.#known.delete(id);
    return this.#read(id);
  }

  /** Reads nothing. */
  peek(id: Id): Fact | null | undefined {
    return this.#known.peek(id)?.fact;
  }

  /** Only a fact that is known. It stays in its round. */
  replace(id: Id, fact: Fact): void {
    const known = this.#known.peek(id);
    if (known) this.#known.set(id, { fact, round: known.round });
  }

  /** Keeps the first value of a new row. If the row was read already, that may be newer, so both are dropped. */
  foresee(id: Id, fact: Fact): void {
    if (this.#known.has(id) || this.#reading.has(id)) this.forget(id);
    else this.#known.set(id, { fact, round: this.#rounds.round });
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

  #read(id: Id): Promise<Fact | null> {
    const { round } = this.#rounds;
    const reading = this.#loader.load(id);
    this.#reading.set(id, reading);
    // What was forgotten while it was read may be old already.
    const end = () => this.#reading.get(id) === reading && this.#reading.delete(id);
    reading.then((fact) => end() && this.#known.set(id, { fact, round }), end);
    return reading;
  }
}
