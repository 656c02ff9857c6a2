import DataLoader from 'dataloader';

/** For rows of flags, each of which is a field of its own. A page asks for hundreds of them. */
export class FlagLoader<Id, Flags> extends DataLoader<Id, Flags> {
  readonly #rows: Map<Id, Promise<Flags>>;

  constructor(read: (ids: readonly Id[]) => Promise<readonly Flags[]>) {
    const rows = new Map<Id, Promise<Flags>>();
    super(read, { cacheMap: rows });
    this.#rows = rows;
  }

  /** Makes one promise. `load` makes more for a row that it knows, to keep in step what is read below it; below a flag nothing is. */
  flag<Name extends keyof Flags>(id: Id, name: Name): Promise<Flags[Name]> {
    return (this.#rows.get(id) ?? this.load(id)).then((flags) => flags[name]);
  }
}
