import type { UserId } from '../../../events/ids.ts';
import { LargeMap } from '../../large-collections.ts';
import type { UserRow } from '../../rows.ts';

/** What an author takes besides texts and pictures, with a list of entries. */
const bytesPerAuthor = 400;
/** What a picture takes besides its description. */
export const bytesPerPicture = 320;

interface Author {
  readonly row: UserRow;
  bytes: number;
  entries: number;
}

/** One object for all entries of a person, so that a new name stands at all of them. It goes with the last. */
export class Authors {
  readonly #byId = new LargeMap<UserId, Author>();
  readonly #released: Author[] = [];
  #bytes = 0;

  /** Of those who have entries. */
  get bytes(): number {
    return this.#bytes;
  }

  get(id: UserId): UserRow | undefined {
    return this.#byId.get(id)?.row;
  }

  change(id: UserId, changes: Partial<UserRow>): void {
    const author = this.#byId.get(id);
    if (author === undefined) return;
    const bytes = bytesOf(Object.assign(author.row, changes));
    if (author.entries > 0) this.#bytes += bytes - author.bytes;
    author.bytes = bytes;
  }

  hold(row: UserRow): void {
    let author = this.#byId.get(row.id);
    if (author === undefined) this.#byId.set(row.id, (author = { row, bytes: bytesOf(row), entries: 0 }));
    if (author.entries++ === 0) this.#bytes += author.bytes;
  }

  release({ id }: UserRow): void {
    const author = this.#byId.get(id)!;
    if (--author.entries > 0) return;
    this.#bytes -= author.bytes;
    this.#released.push(author);
  }

  /** Only between batches: the rows of a batch are made at its beginning, and their authors have to hear of its changes. */
  sweep(): void {
    for (const { row, entries } of this.#released.splice(0)) if (entries === 0) this.#byId.delete(row.id);
  }
}

function bytesOf({ name, bio, avatar, header }: UserRow): number {
  return bytesPerAuthor + 2 * (name.length + bio.length) + (avatar ? bytesPerPicture : 0) + (header ? bytesPerPicture : 0);
}
