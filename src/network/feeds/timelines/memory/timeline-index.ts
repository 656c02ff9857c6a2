import type { DomainEvent } from '../../../../events/event-types.ts';
import type { Position } from '../../../../events/position.ts';
import type { UserId } from '../../../../events/ids.ts';
import { comparePositions } from '../../../../events/position.ts';
import type { PostRow, UserRow } from '../../../model/rows.ts';
import { rowAfterEdit } from '../../../content/edits/events.ts';
import type { PostEdited } from '../../../content/edits/events.ts';
import { Entry, changesOfProfile } from '../entry.ts';
import { EntryStore } from './entry-store.ts';
import { Relations } from './relations.ts';
import { placeOf, EntryLists } from './entry-lists.ts';
import { noMentions } from '../../../model/resolved-post.ts';
import type { ResolvedPost } from '../../../model/resolved-post.ts';
import { asEntry } from '../../../model/rows.ts';

// What a gateway keeps in memory: the newest entries of all (`EntryLists`), and how users stand to each other (`Relations`).

/** The one owner of all public posts. */
export const everybody = 0;

/** What all timelines are made of, as it was after one event of the log. */
export class TimelineIndex {
  readonly relations = new Relations();
  readonly #store = new EntryStore((user) => this.relations.numberOf(user));
  readonly #authors = this.#store.authors;
  readonly entries = new EntryLists(this.#store, (owner) => this.relations.isInactiveByNumber(owner));
  /** The newest of all, without reposts. They are few, so their room is not counted. */
  readonly publicEntries = new EntryLists(this.#store);
  /** History is not kept in memory, so PostgreSQL serves the ends of these users' profiles. */
  readonly authorsWithHistory = new Set<UserId>();
  /** Of the tables that it was loaded from. It changes when other rows take their place. */
  readonly generation: string | undefined;
  /** Everything up to there is in it; null before the first event. */
  position: Position | null;
  /** Where something else than a new post or repost came last. */
  #changedAt: number;

  constructor(position: Position | null, generation: string | undefined) {
    this.position = position;
    this.generation = generation;
    this.#changedAt = position === null ? -1 : placeOf(position);
  }

  /** An estimate. */
  get bytes(): number {
    return this.relations.bytes + this.entries.bytes + this.#authors.bytes;
  }

  hasReached(position: Position): boolean {
    return this.position !== null && comparePositions(this.position, position) >= 0;
  }

  /** Have only new posts and reposts come after this position? */
  hasOnlyGrownSince(position: Position): boolean {
    return placeOf(position) >= this.#changedAt;
  }

  add(entry: Entry, end?: 'newest' | 'oldest'): void {
    this.entries.add(this.relations.numberOf(entry.ownerId), entry, end);
  }

  /** In the order of the log. */
  addPublic(entry: Entry): void {
    if (entry.repost === null && !entry.row.unlisted) this.publicEntries.add(everybody, entry);
  }

  /**
   * `current` is the post in the read model, which is needed if the edit contains handles. It may already include a later edit, so its text is taken
   * together with its mentions: a mention must not reveal an earlier version.
   */
  edit(event: PostEdited, time: number, current?: ResolvedPost): void {
    const edited = ({ row, repost, position }: Entry) =>
      current === undefined
        ? new Entry(rowAfterEdit(row, event, time), repost, noMentions)
        : new Entry(repost ? asEntry(current.row, position, repost.by) : current.row, repost, current.mentionedIds);
    this.entries.change(event.postId, edited);
    this.publicEntries.change(event.postId, edited);
  }

  /** Any other change than a new post or repost. */
  apply(event: DomainEvent, user: UserId, position: Position): void {
    this.#changedAt = placeOf(position);
    if (event.type === 'PostDeleted') {
      this.entries.removePost(event.postId);
      this.publicEntries.removePost(event.postId);
    } else if (event.type === 'RepostUndone') {
      this.entries.removeRepost(event.postId, this.relations.numberOf(user));
    } else if (event.type === 'ProfileChanged') {
      this.#authors.change(this.relations.numberOf(user), changesOfProfile(event));
    } else if (event.type === 'PostCreated' && event.history) {
      this.authorsWithHistory.add(user);
    } else this.relations.apply(event, user);
  }

  /** Undefined while no post of that user is here. The counts are old. */
  author(user: UserId): UserRow | undefined {
    return this.#authors.get(this.relations.numberOf(user));
  }

  /** The row, with the author that all posts of that person share. */
  withSharedAuthor(row: PostRow): PostRow {
    const known = this.author(row.author.id);
    return known === undefined || known === row.author ? row : { ...row, author: known };
  }

  /** The bytes that it may take, where entries have a bound of their own. */
  roomWithin(bytesMax: number, postsBytesMax = Infinity): number {
    return Math.min(bytesMax, this.relations.bytes + postsBytesMax);
  }

  /** Drops the oldest entries. Relations have to stay. */
  shrinkTo(bytesMax: number): void {
    while (this.entries.count > 0 && this.bytes > bytesMax) this.entries.dropOldest();
    this.#authors.sweep();
  }
}
