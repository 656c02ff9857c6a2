import DataLoader from 'dataloader';

/** A DataLoader for rows of booleans, where each boolean is a separate GraphQL field. A page resolves hundreds of such fields. */
export class FlagLoader<Id, Flags> extends DataLoader<Id, Flags> {
  readonly #rows: Map<Id, Promise<Flags>>;

  constructor(read: (ids: readonly Id[]) => Promise<readonly Flags[]>) {
    const rows = new Map<Id, Promise<Flags>>();
    super(read, { cacheMap: rows });
    this.#rows = rows;
  }

  /**
   * Allocates only one promise on a cache hit. `load` allocates more so that nested loads stay batched, but a boolean has no nested fields.
   */
  flag<Name extends keyof Flags>(id: Id, name: Name): Promise<Flags[Name]> {
    return (this.#rows.get(id) ?? this.load(id)).then((flags) => flags[name]);
  }
}
