import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import { comparePositions, type Position } from '../../../../events/position.ts';
import { isChannelId } from '../../../model/values/channel.ts';
import { LargeSet } from '../../../../platform/collections/large-collections.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { rowAfterEdit, type PostEdited } from '../../../content/edits/events.ts';
import type { LinkPreviewAttached } from '../../../content/link-previews/events.ts';
import { ownerOf } from '../../../content/posts/details.ts';
import { Entry, handleChanges, profileChanges } from '../entry.ts';
import { EntryStore } from './entry-store.ts';
import { FetchedDates } from './fetched-dates.ts';
import { Relations } from './relations.ts';
import { positionToNumber, EntryLists } from './entry-lists.ts';
import { noMentions, type ResolvedPost } from '../../../model/rows/resolved-post.ts';
import { asEntry } from '../../../model/rows/entry-row.ts';
import { rowAfterPolicyChange } from '../../../content/quotes/events.ts';
import { rowAfterNarrowing } from '../../../content/narrowing/events.ts';

/** The owner under which all public posts are listed. */
export const publicOwner = 0;

/** The recent entries and all relationships, as of one position in the log. Each gateway keeps one in memory. */
export class TimelineIndex {
  readonly relations = new Relations();
  readonly #store = new EntryStore((user) => this.relations.numberOf(user));
  readonly #authors = this.#store.authors;
  readonly entries = new EntryLists(this.#store, (owner) => this.relations.isInactiveByNumber(owner));
  /** The newest public posts. There are few, so they do not count towards the memory limit. */
  readonly publicEntries = new EntryLists(this.#store);
  /** Imported history is not kept in memory, so PostgreSQL serves the later pages of these profiles and channels. */
  readonly ownersWithHistory = new Set<UserId>();
  /** The numbers of the users who have written in a channel. The index lists such a post only under its channel. */
  readonly channelAuthors = new LargeSet<number>();
  readonly fetchedDates = new FetchedDates(this.relations);
  /** The generation of the tables that it was loaded from. A replay starts a new one. */
  readonly generation: string | undefined;
  /** The last event applied, or null before the first. */
  position: Position | null;
  /** The position of the last change other than a new post or repost. */
  #changedAt: number;

  constructor(position: Position | null, generation: string | undefined) {
    this.position = position;
    this.generation = generation;
    this.#changedAt = position === null ? -1 : positionToNumber(position);
  }

  /** An estimate. */
  get bytes(): number {
    return this.relations.bytes + this.entries.bytes + this.#authors.bytes;
  }

  hasReached(position: Position): boolean {
    return this.position !== null && comparePositions(this.position, position) >= 0;
  }

  /** Whether the only changes after this position are new posts and reposts. */
  hasOnlyGrownSince(position: Position): boolean {
    return positionToNumber(position) >= this.#changedAt;
  }

  add(entry: Entry, end?: 'newest' | 'oldest'): void {
    this.entries.add(this.relations.numberOf(entry.ownerId), entry, end);
  }

  /** Entries must be added in log order. */
  addPublic(entry: Entry): void {
    if (entry.repost === null && !entry.row.unlisted) this.publicEntries.add(publicOwner, entry);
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

  /** Applies any change other than a new post or repost. */
  apply(event: DomainEvent, user: UserId, position: Position): void {
    this.#changedAt = positionToNumber(position);
    if (event.type === 'UserFollowed' || event.type === 'UserUnfollowed') this.fetchedDates.forget(user);
    if (event.type === 'PostDeleted') {
      this.entries.removePost(event.postId);
      this.publicEntries.removePost(event.postId);
    } else if (event.type === 'PostNarrowed') {
      this.publicEntries.removePost(event.postId);
      if (event.visibility === 'followers') this.entries.removeReposts(event.postId);
      this.#changeRow(event.postId, (row) => rowAfterNarrowing(row, event));
    } else if (event.type === 'LinkPreviewAttached') {
      this.#attachPreview(event);
    } else if (event.type === 'LinkPreviewRemoved') {
      this.#changeRow(event.postId, ({ linkPreview: _preview, ...row }) => row);
    } else if (event.type === 'QuotePolicyChanged') {
      this.#changeRow(event.postId, (row) => rowAfterPolicyChange(row, event));
    } else if (event.type === 'ReplyDetached') {
      this.#changeRow(event.postId, (row) => ({ ...row, inReplyTo: null, parentAuthorId: null }));
    } else if (event.type === 'PollRemoved') {
      this.#changeRow(event.postId, ({ poll: _poll, ...row }) => row);
    } else if (event.type === 'RepostUndone') {
      this.entries.removeReposts(event.postId, this.relations.numberOf(user));
    } else if (event.type === 'ProfileChanged') {
      this.#authors.change(this.relations.numberOf(user), profileChanges(event));
    } else if (event.type === 'HandleChanged') {
      const author = this.author(user);
      if (author) this.#authors.change(this.relations.numberOf(user), handleChanges(author, event));
    } else if (event.type === 'JoinDateSet') {
      this.#authors.change(this.relations.numberOf(user), { createdAt: event.joinedAt });
    } else if (event.type === 'RemoteActorChanged') {
      if (event.actor) this.#authors.change(this.relations.numberOf(user), { remote: event.actor.shown });
      if (event.actor?.shown.group) this.addHistory(user, Infinity);
    } else if (event.type === 'PostCreated' && event.history) {
      this.addHistory(ownerOf(event.details, user), event.history.publishedAt);
    } else this.relations.apply(event, user);
  }

  /** The lists grow only at their ends, so PostgreSQL serves the pages that reach back to a restored entry. */
  restore({ ownerId, authorId, place, isPublic, isHistory, fetchedAt }: RestoredEntry): void {
    if (isChannelId(ownerId)) this.addChannelAuthor(authorId);
    if (isHistory) return this.addHistory(ownerId, fetchedAt ?? undefined);
    this.entries.markMissing(this.relations.numberOf(ownerId), place);
    if (isPublic) this.publicEntries.markMissing(publicOwner, place);
  }

  addChannelAuthor(user: UserId): void {
    this.channelAuthors.add(this.relations.numberOf(user));
  }

  /** `fetchedUpTo` is undefined for imported history. */
  addHistory(user: UserId, fetchedUpTo: number | undefined): void {
    this.ownersWithHistory.add(user);
    if (fetchedUpTo !== undefined) this.fetchedDates.add(user, fetchedUpTo);
  }

  /** An entry that was read from the read model may already be a later version. */
  #attachPreview({ postId, version, preview }: LinkPreviewAttached): void {
    this.#changeRow(postId, (row) => ((row.edited?.count ?? 0) === version ? { ...row, linkPreview: preview } : row));
  }

  #changeRow(postId: PostRow['id'], change: (row: PostRow) => PostRow): void {
    const changed = ({ row, repost, mentionedIds }: Entry) => new Entry(change(row), repost, mentionedIds);
    this.entries.change(postId, changed);
    this.publicEntries.change(postId, changed);
  }

  /** Undefined if the index has no post by this user. The counts are stale. */
  author(user: UserId): UserRow | undefined {
    return this.#authors.get(this.relations.numberOf(user));
  }

  /** Returns the row with the author object that all of that user's entries share. */
  withSharedAuthor(row: PostRow): PostRow {
    const shared = this.author(row.author.id);
    return shared === undefined || shared === row.author ? row : { ...row, author: shared };
  }

  /** The effective memory limit, given a separate limit for entries. */
  memoryLimit(bytesMax: number, postsBytesMax = Infinity): number {
    return Math.min(bytesMax, this.relations.bytes + postsBytesMax);
  }

  /** Evicts the oldest entries. Relationships are never evicted. */
  shrinkTo(bytesMax: number): void {
    while (this.entries.count > 0 && this.bytes > bytesMax) this.entries.evictOldest();
    this.#authors.sweep();
  }
}

/** A restored post, or one of its reposts. */
export interface RestoredEntry {
  readonly ownerId: UserId;
  readonly authorId: UserId;
  readonly place: number;
  readonly isPublic: boolean;
  readonly isHistory: boolean;
  /** The date of a remote post. */
  readonly fetchedAt: number | null;
}
