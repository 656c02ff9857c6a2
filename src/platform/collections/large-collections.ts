// Collections large enough to hold an entry for every user or post.
//
// V8 limits a `Map` or `Set` to 2^24 keys, so these collections overflow into additional ones.

/**
 * Well below V8's limit, because deleted keys still count for a while and growing a table copies all of it at once. Tests lower this value.
 */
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

/** What a `Set` and a `LargeSet` have in common. */
export interface SetView<Key> extends Iterable<Key> {
  readonly size: number;
  has(key: Key): boolean;
}

export class LargeSet<Key> implements SetView<Key> {
  readonly #parts: Set<Key>[];

  /** Takes ownership of `first`. */
  constructor(first = new Set<Key>()) {
    this.#parts = [first];
  }

  get size(): number {
    let size = 0;
    for (const each of this.#parts) size += each.size;
    return size;
  }

  has(key: Key): boolean {
    for (const each of this.#parts) if (each.size > 0 && each.has(key)) return true;
    return false;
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
}

const emptySet: SetView<never> = new Set();

/** A multimap. A key is removed when its set becomes empty. */
export class SetsByKey<Key, Value> {
  readonly #sets = new LargeMap<Key, Set<Value> | LargeSet<Value>>();

  get(key: Key): SetView<Value> {
    return this.#sets.get(key) ?? emptySet;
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

/** Returns the part that contains the key, or otherwise a part with free capacity. */
function partFor<Key, Part extends Pick<Set<Key>, 'has' | 'size'>>(key: Key, parts: Part[], Empty: new () => Part): Part {
  if (parts.length === 1 && parts[0]!.size < part.keysMax) return parts[0]!;
  const found = parts.find((each) => each.has(key)) ?? parts.find(({ size }) => size < part.keysMax);
  if (found === undefined) parts.push(new Empty());
  return found ?? parts.at(-1)!;
}
