import type { LogId, UserId } from '../../../../events/ids.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { Entry } from '../entry.ts';
import { NumberArray, none } from '../../../../platform/collections/number-array.ts';
import { Records } from '../../../../platform/collections/records.ts';
import { noMentions } from '../../../model/rows/resolved-post.ts';
import { scaledCacheSize } from '../../../../platform/machine-memory.ts';

/**
 * The most entries and authors that are cached as objects, about 25 MB at the standard size. At the limit the whole cache is cleared,
 * and entries that are still in use are soon unpacked again. Mutable so that tests can lower it.
 */
export const unpackedCache = { sizeMax: scaledCacheSize(30_000) };

/** Stores entries as packed records, addressed by record number. Only new and recently read entries are also cached as objects. */
export class EntryStore {
  readonly authors = new Authors();
  readonly #numberOf: (user: UserId) => number;
  readonly #records = new Records<Packed>();
  readonly #authorOf = new NumberArray(none);
  readonly #unpacked = new Map<number, Entry>();
  /** The log id is the same for all entries, so it is stored once. */
  #logId: LogId | undefined;

  constructor(numberOf: (user: UserId) => number) {
    this.#numberOf = numberOf;
  }

  /** If `isNew`, pages will soon read the entry, so the object is cached and shared with subscriptions. */
  add(entry: Entry, isNew: boolean): number {
    this.#clearIfFull();
    const record = this.#records.add(pack(entry));
    const author = this.#numberOf(entry.row.author.id);
    this.#logId = entry.position.logId;
    this.#authorOf.set(record, author);
    this.authors.retain(author, entry.row.author, isNew);
    if (isNew && this.authors.get(author) === entry.row.author) this.#unpacked.set(record, entry);
    return record;
  }

  /** The author must not change. */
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
    this.#clearIfFull();
    entry = unpack(this.#records.get(record), this.authors.get(this.#authorOf.get(record))!, this.#logId!);
    this.#unpacked.set(record, entry);
    return entry;
  }

  /** Excludes the author's row. */
  bytesOf(record: number): number {
    return this.#records.bytesOf(record);
  }

  #clearIfFull(): void {
    if (this.#unpacked.size + this.authors.unpacked < unpackedCache.sizeMax) return;
    this.#unpacked.clear();
    this.authors.clearUnpacked();
  }
}

type Packed = ReturnType<typeof pack>;

/** Common fields are stored by position. All others are stored by name, so a new field of `PostRow` needs no change here. */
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
  const [common, [replyCount, repostCount, likeCount], rare, repost, ...mentionedIds] = packed;
  const [id, text, createdAt, commit, index, inReplyTo, parentAuthorId, contentWarning, sensitive, language, unlisted] = common;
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

/** An author's overhead in the entry lists. */
const bytesPerAuthor = 40;

/** Reference-counted author rows, by user number. All entries of an author share one object, so a profile change applies to all of them. */
class Authors {
  readonly #records = new Records<UserRow>();
  readonly #recordOf = new NumberArray(none);
  readonly #refCounts = new NumberArray(0);
  readonly #unpacked = new Map<number, UserRow>();
  readonly #released: number[] = [];
  #bytes = 0;

  get bytes(): number {
    return this.#bytes;
  }

  /** The number of rows that are cached as objects. */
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
    if (this.#refCounts.get(user) > 0) this.#bytes += this.#bytesOf(user) - before;
  }

  /** With `shareRow`, a new author's `row` itself becomes the object that their entries share. */
  retain(user: number, row: UserRow, shareRow: boolean): void {
    if (this.#recordOf.get(user) === none) {
      this.#recordOf.set(user, this.#records.add(row));
      if (shareRow) this.#unpacked.set(user, row);
    }
    if (this.#refCounts.add(user, 1) === 1) this.#bytes += this.#bytesOf(user);
  }

  release(user: number): void {
    if (this.#refCounts.add(user, -1) > 0) return;
    this.#bytes -= this.#bytesOf(user);
    this.#released.push(user);
  }

  /**
   * Frees authors without entries. Call it only between batches: a batch builds its rows first, and their authors must still receive its
   * changes.
   */
  sweep(): void {
    for (const user of this.#released.splice(0)) {
      if (this.#refCounts.get(user) > 0 || this.#recordOf.get(user) === none) continue;
      this.#records.delete(this.#recordOf.get(user));
      this.#recordOf.set(user, none);
      this.#unpacked.delete(user);
    }
  }

  /** Objects that were returned earlier no longer receive changes. */
  clearUnpacked(): void {
    this.#unpacked.clear();
  }

  #bytesOf(user: number): number {
    return bytesPerAuthor + this.#records.bytesOf(this.#recordOf.get(user));
  }
}
