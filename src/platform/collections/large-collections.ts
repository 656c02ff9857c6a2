// Collections with an item for each person or post.
//
// A `Map` or `Set` of V8 takes 2^24 keys at the most. These go on in another one.

/** Far below V8's end: deleted keys count for a while, and a table that grows is copied in one go. Tests lower it. */
export const part = { keysMax: 2 ** 22 };

export class LargeMap<Key, Value extends object | number> {
  readonly #parts = [new Map<Key, Value>()];

  get(key: Key): Value | undefined {
    for (const each of this.#parts) {
      const value = each.get(key);
      if (value !== undefined) return value;
    }
    return undefined;
  }

  set(key: Key, value: Value): void {
    partFor(key, this.#parts, Map<Key, Value>).set(key, value);
  }

  delete(key: Key): void {
    for (const each of this.#parts) each.delete(key);
  }
}

export class LargeSet<Key> implements ReadonlySet<Key> {
  readonly #parts: Set<Key>[];

  /** Takes `first` over. */
  constructor(first = new Set<Key>()) {
    this.#parts = [first];
  }

  get size(): number {
    return this.#parts.reduce((sum, each) => sum + each.size, 0);
  }

  has(key: Key): boolean {
    return this.#parts.some((each) => each.has(key));
  }

  add(key: Key): this {
    partFor(key, this.#parts, Set<Key>).add(key);
    return this;
  }

  delete(key: Key): void {
    for (const each of this.#parts) each.delete(key);
  }

  *[Symbol.iterator](): SetIterator<Key> {
    for (const each of this.#parts) yield* each;
  }

  keys = this[Symbol.iterator];
  values = this[Symbol.iterator];

  *entries(): SetIterator<[Key, Key]> {
    for (const key of this) yield [key, key];
  }

  forEach(visit: (value: Key, key: Key, set: this) => void): void {
    for (const key of this) visit(key, key, this);
  }
}

const nothing: ReadonlySet<never> = new Set();

/** Sets by key. An empty one leaves nothing behind. */
export class SetsByKey<Key, Value> {
  readonly #sets = new LargeMap<Key, Set<Value> | LargeSet<Value>>();

  get(key: Key): ReadonlySet<Value> {
    return this.#sets.get(key) ?? nothing;
  }

  add(key: Key, value: Value): void {
    const set = this.#sets.get(key);
    if (set === undefined) this.#sets.set(key, new Set([value]));
    else if (set instanceof Set && set.size >= part.keysMax) this.#sets.set(key, new LargeSet(set).add(value));
    else set.add(value);
  }

  remove(key: Key, value: Value): void {
    const set = this.#sets.get(key);
    set?.delete(value);
    if (set?.size === 0) this.#sets.delete(key);
  }
}

/** The one that has the key, or else one with room. */
function partFor<Key, Part extends Pick<Set<Key>, 'has' | 'size'>>(key: Key, parts: Part[], Empty: new () => Part): Part {
  if (parts.length === 1 && parts[0]!.size < part.keysMax) return parts[0]!;
  const found = parts.find((each) => each.has(key)) ?? parts.find(({ size }) => size < part.keysMax);
  if (found === undefined) parts.push(new Empty());
  return found ?? parts.at(-1)!;
}

// Millions of objects would make garbage collection long. These keep numbers and bytes outside the heap.

/** A figure for each user or record, by its number. */
export class Figures {
  /** It may end before a number that has none. */
  all = new Float64Array();
  readonly #atFirst: number;

  constructor(atFirst: number) {
    this.#atFirst = atFirst;
  }

  get(number: number): number {
    return number < this.all.length ? this.all[number]! : this.#atFirst;
  }

  set(number: number, figure: number): void {
    if (number >= this.all.length) {
      const larger = new Float64Array(1_024 + Math.ceil(number * 1.25)).fill(this.#atFirst, this.all.length);
      larger.set(this.all);
      this.all = larger;
    }
    this.all[number] = figure;
  }

  /** Returns the sum. */
  add(number: number, more: number): number {
    this.set(number, this.get(number) + more);
    return this.get(number);
  }
}

/** No number. */
export const none = -1;

/** Lists of records by a key, linked both ways: to add or remove one costs the same in any of them. A record is in one list at the most. */
export class Chains {
  readonly #newest = new LargeMap<number, number>();
  readonly #older = new Figures(none);
  /** That of the newest is the oldest. */
  readonly #newer = new Figures(none);

  newest(key: number): number {
    return this.#newest.get(key) ?? none;
  }

  oldest(key: number): number {
    const newest = this.newest(key);
    return newest === none ? none : this.#newer.get(newest);
  }

  /** `none` behind the oldest. */
  older(record: number): number {
    return this.#older.get(record);
  }

  /** The oldest first. */
  *all(key: number): Generator<number> {
    const newest = this.newest(key);
    for (let record = this.oldest(key); record !== none; record = record === newest ? none : this.#newer.get(record)) yield record;
  }

  add(key: number, record: number, end: 'newest' | 'oldest'): void {
    const newest = this.newest(key);
    const oldest = newest === none ? record : this.#newer.get(newest);
    this.#newer.set(record, oldest);
    if (newest !== none) this.#newer.set(newest, record);
    if (newest === none || end === 'newest') {
      this.#older.set(record, newest);
      this.#newest.set(key, record);
    } else {
      this.#older.set(record, none);
      this.#older.set(oldest, record);
    }
  }

  remove(key: number, record: number): void {
    const newest = this.newest(key);
    const older = this.#older.get(record);
    const newer = this.#newer.get(record);
    if (newer === record) return this.#newest.delete(key);
    this.#newer.set(older === none ? newest : older, newer);
    if (record === newest) this.#newest.set(key, older);
    else this.#older.set(newer, older);
  }
}

/** In words of four bytes. The first names the next cell, of the record or of the free ones. */
const cellWords = 16;
const textBytesPerCell = 4 * (cellWords - 1);
const cellsPerBlock = 4_096;

/**
 * Values as JSON outside the heap, where no garbage collection has to look at them. As objects, 270,000 posts held up requests for a second.
 * A record is a chain of cells of one size, so any free cell can be used again. So can the number of a deleted record.
 */
export class Records<Value> {
  readonly #blocks: Int32Array[] = [];
  readonly #firstCells = new Figures(none);
  readonly #lengths = new Figures(0);
  readonly #freeNumbers: number[] = [];
  #numbers = 0;
  #cells = 0;
  #freeCell = none;

  add(value: Value): number {
    const number = this.#freeNumbers.pop() ?? this.#numbers++;
    this.#write(number, value);
    return number;
  }

  replace(number: number, value: Value): void {
    this.#freeCells(number);
    this.#write(number, value);
  }

  delete(number: number): void {
    this.#freeCells(number);
    this.#freeNumbers.push(number);
  }

  get(number: number): Value {
    const { bytes, words } = passage;
    for (let cell = this.#firstCells.get(number), to = 0; cell !== none;) {
      const block = this.#blockOf(cell);
      const at = startOf(cell);
      for (let word = 1; word < cellWords; word += 1) words[to++] = block[at + word]!;
      cell = block[at]!;
    }
    return JSON.parse(bytes.toString('utf8', 0, this.#lengths.get(number))) as Value;
  }

  /** With its two figures. */
  bytesOf(number: number): number {
    return cellsFor(this.#lengths.get(number)) * 4 * cellWords + 20;
  }

  #write(number: number, value: Value): void {
    const json = JSON.stringify(value);
    const mostBytes = 3 * json.length + textBytesPerCell;
    if (passage.bytes.length < mostBytes) passage = passageOf(2 * mostBytes);
    const { bytes, words } = passage;
    const length = bytes.write(json);
    let next = none;
    for (let piece = cellsFor(length) - 1; piece >= 0; piece -= 1) {
      const cell = this.#takeCell();
      const block = this.#blockOf(cell);
      const at = startOf(cell);
      block[at] = next;
      for (let word = 1, from = piece * (cellWords - 1); word < cellWords; word += 1) block[at + word] = words[from++]!;
      next = cell;
    }
    this.#firstCells.set(number, next);
    this.#lengths.set(number, length);
  }

  #takeCell(): number {
    const cell = this.#freeCell;
    if (cell !== none) {
      this.#freeCell = this.#blockOf(cell)[startOf(cell)]!;
      return cell;
    }
    if (this.#cells % cellsPerBlock === 0) this.#blocks.push(new Int32Array(cellsPerBlock * cellWords));
    return this.#cells++;
  }

  #freeCells(number: number): void {
    for (let cell = this.#firstCells.get(number); cell !== none;) {
      const block = this.#blockOf(cell);
      const next = block[startOf(cell)]!;
      block[startOf(cell)] = this.#freeCell;
      this.#freeCell = cell;
      cell = next;
    }
  }

  #blockOf(cell: number): Int32Array {
    return this.#blocks[Math.floor(cell / cellsPerBlock)]!;
  }
}

const startOf = (cell: number) => (cell % cellsPerBlock) * cellWords;
const cellsFor = (bytes: number) => Math.ceil(bytes / textBytesPerCell);

function passageOf(bytes: number) {
  const words = new Int32Array(Math.ceil(bytes / 4));
  return { words, bytes: Buffer.from(words.buffer) };
}

/** A record in one piece, on its way in or out. It has room for the longest that was written. Nothing waits meanwhile, so all share one. */
let passage = passageOf(0);
