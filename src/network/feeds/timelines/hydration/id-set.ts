const idLength = 36;

/** An upper estimate for an id in a `Map`. */
const bytesPerChange = 100;

/**
 * The greatest ids of a set of UUIDs, which for posts are the newest. They stay in the string that PostgreSQL returned, so reading
 * thousands allocates one object, and takes a third of the memory of a `Set`. Later changes are kept beside it.
 */
export class IdSet {
  readonly #ids: string;
  readonly #isComplete: boolean;
  #changes: Map<string, boolean> | undefined;

  /** `ids` are concatenated in descending order. If there are `countMax` of them, the set may have smaller ones too. */
  constructor(ids: string, countMax: number) {
    this.#ids = ids;
    this.#isComplete = ids.length < countMax * idLength;
  }

  get bytes(): number {
    return this.#ids.length + bytesPerChange * this.changeCount;
  }

  get changeCount(): number {
    return this.#changes?.size ?? 0;
  }

  get isEmpty(): boolean {
    return this.bytes === 0;
  }

  /** Undefined if the id is below those that were read, and has not changed since. */
  has(id: string): boolean | undefined {
    return this.#changes?.get(id) ?? this.#search(id);
  }

  set(id: string, isMember: boolean): void {
    if (this.#search(id) === isMember) this.#changes?.delete(id);
    else (this.#changes ??= new Map()).set(id, isMember);
  }

  #search(id: string): boolean | undefined {
    const ids = this.#ids;
    const count = ids.length / idLength;
    let low = 0;
    for (let high = count; low < high;) {
      const middle = (low + high) >>> 1;
      let order = 0;
      for (let at = 0; order === 0 && at < idLength; at += 1) order = ids.charCodeAt(middle * idLength + at) - id.charCodeAt(at);
      if (order === 0) return true;
      if (order > 0) low = middle + 1;
      else high = middle;
    }
    return low < count || this.#isComplete ? false : undefined;
  }
}
