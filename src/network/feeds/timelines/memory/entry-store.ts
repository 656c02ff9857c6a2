import type { LogId, UserId } from '../../../../events/ids.ts';
import type { PostRow } from '../../../model/post-row.ts';
import type { UserRow } from '../../../model/user-row.ts';
import { Entry } from '../entry.ts';
import { NumberArray, none } from '../../../../platform/collections/number-array.ts';
import { Records } from '../../../../platform/collections/records.ts';
import { noMentions } from '../../../model/resolved-post.ts';

/** Entries and authors that are objects at one time: some 25 MB. Then all go at once, and those that are still read are soon back. Tests lower it. */
export const unpacked = { most: 30_000 };

/** Entries by the numbers of their records. Only new ones, and those that pages have asked for lately, are objects. */
export class EntryStore {
  readonly authors = new Authors();
  readonly #numberOf: (user: UserId) => number;
  readonly #records = new Records<Packed>();
  readonly #authorOf = new NumberArray(none);
  readonly #unpacked = new Map<number, Entry>();
  /** All have the same. */
  #logId: LogId | undefined;

  constructor(numberOf: (user: UserId) => number) {
    this.#numberOf = numberOf;
  }

  /** `isNew`: pages will soon ask for it, so it stays the object that pushes have. */
  add(entry: Entry, isNew: boolean): number {
    this.#makeRoom();
    const record = this.#records.add(pack(entry));
    const author = this.#numberOf(entry.row.author.id);
    this.#logId = entry.position.logId;
    this.#authorOf.set(record, author);
    this.authors.hold(author, entry.row.author, isNew);
    if (isNew && this.authors.get(author) === entry.row.author) this.#unpacked.set(record, entry);
    return record;
  }

  /** With the same author. */
  replace(record: number, entry: Entry): void {
    this.#records.replace(record, pack(entry));
    this.#unpacked.delete(record);
  }

  delete(record: number): void {
    this.#records.delete(record);
    this.#unpacked.delete(record);
    this.authors.release(this.#authorOf.get(record));
  }

  get(record: number): Entry {
    let entry = this.#unpacked.get(record);
    if (entry !== undefined) return entry;
    this.#makeRoom();
    entry = unpack(this.#records.get(record), this.authors.get(this.#authorOf.get(record))!, this.#logId!);
    this.#unpacked.set(record, entry);
    return entry;
  }

  /** Without its author. */
  bytesOf(record: number): number {
    return this.#records.bytesOf(record);
  }

  #makeRoom(): void {
    if (this.#unpacked.size + this.authors.unpacked < unpacked.most) return;
    this.#unpacked.clear();
    this.authors.forgetUnpacked();
  }
}

type Packed = ReturnType<typeof pack>;

/** What all rows have stands without its name. Any other field is kept with its name, so a new one needs nothing here. */
function pack({ row, repost, mentionedIds }: Entry) {
  const {
    author: _,
    id,
    text,
    createdAt,
    position,
    inReplyTo,
    parentAuthorId,
    contentWarning,
    sensitive,
    language,
    unlisted,
    replyCount,
    repostCount,
    likeCount,
    ...rare
  } = row;
  return [
    [id, text, createdAt, position.commit, position.index, inReplyTo, parentAuthorId, contentWarning, sensitive, language, unlisted],
    [replyCount, repostCount, likeCount],
    rare,
    repost,
    ...mentionedIds,
  ] as const;
}

function unpack(packed: Packed, author: PostRow['author'], logId: LogId): Entry {
  const [usual, [replyCount, repostCount, likeCount], rare, repost, ...mentionedIds] = packed;
  const [id, text, createdAt, commit, index, inReplyTo, parentAuthorId, contentWarning, sensitive, language, unlisted] = usual;
  const position = { logId, commit, index };
  const row = {
    id,
    text,
    createdAt,
    position,
    author,
    inReplyTo,
    parentAuthorId,
    contentWarning,
    sensitive,
    language,
    unlisted,
    replyCount,
    repostCount,
    likeCount,
    ...rare,
  };
  return new Entry(row, repost, mentionedIds.length > 0 ? mentionedIds : noMentions);
}

/** Its place among the lists of entries. */
const bytesPerAuthor = 40;

/** Those who have entries, by their numbers. All entries of a person share one object, so that a new name stands at all of them. It goes with the last. */
class Authors {
  readonly #records = new Records<UserRow>();
  readonly #recordOf = new NumberArray(none);
  readonly #entries = new NumberArray(0);
  readonly #unpacked = new Map<number, UserRow>();
  readonly #released: number[] = [];
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  /** How many are objects now. */
  get unpacked(): number {
    return this.#unpacked.size;
  }

  get(user: number): UserRow | undefined {
    let row = this.#unpacked.get(user);
    if (row !== undefined) return row;
    const record = this.#recordOf.get(user);
    if (record !== none) this.#unpacked.set(user, (row = this.#records.get(record)));
    return row;
  }

  change(user: number, changes: Partial<UserRow>): void {
    const row = this.get(user);
    if (row === undefined) return;
    const before = this.#bytesOf(user);
    this.#records.replace(this.#recordOf.get(user), Object.assign(row, changes));
    if (this.#entries.get(user) > 0) this.#bytes += this.#bytesOf(user) - before;
  }

  /** `shares`: the row of somebody unknown becomes the object that all entries share. */
  hold(user: number, row: UserRow, shares: boolean): void {
    if (this.#recordOf.get(user) === none) {
      this.#recordOf.set(user, this.#records.add(row));
      if (shares) this.#unpacked.set(user, row);
    }
    if (this.#entries.add(user, 1) === 1) this.#bytes += this.#bytesOf(user);
  }

  release(user: number): void {
    if (this.#entries.add(user, -1) > 0) return;
    this.#bytes -= this.#bytesOf(user);
    this.#released.push(user);
  }

  /** Only between batches: the rows of a batch are made at its beginning, and their authors have to hear of its changes. */
  sweep(): void {
    for (const user of this.#released.splice(0)) {
      if (this.#entries.get(user) > 0 || this.#recordOf.get(user) === none) continue;
      this.#records.delete(this.#recordOf.get(user));
      this.#recordOf.set(user, none);
      this.#unpacked.delete(user);
    }
  }

  /** The objects that were given hear of no more changes. */
  forgetUnpacked(): void {
    this.#unpacked.clear();
  }

  #bytesOf(user: number): number {
    return bytesPerAuthor + this.#records.bytesOf(this.#recordOf.get(user));
  }
}
