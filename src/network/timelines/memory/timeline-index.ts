import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { PostCreated } from '../../posts/events.ts';
import type { Position } from '../../../events/position.ts';
import type { PostRow, ProfileFilter, UserRow } from '../../read-model.ts';
import type { PostEntry } from '../pushes/entries/post-entry.ts';
import { showsInHome, showsInPublic, showsOnProfile } from '../pushes/home-rules.ts';
import type { ShownPost, Viewpoint } from '../pushes/home-rules.ts';
import { EntryLists, placeOf } from './entry-lists.ts';
import { mergePage } from './merged-page.ts';
import type { IndexedPage, IndexedRange } from './merged-page.ts';
import { Relations } from './relations.ts';

const nobody: ReadonlySet<never> = new Set();
const signedOut: Viewpoint = { viewerId: null, owners: nobody, blocked: nobody, blockedBy: nobody, muted: nobody };

/** The one owner of all public posts. */
const everybody = 0;

/** An event that changes timelines. */
export interface IndexedEvent {
  readonly event: DomainEvent;
  readonly user: UserId;
  readonly position: Position;
  readonly time: number;
  /** Of a new post or repost. */
  readonly entry?: PostEntry;
}

/** What all timelines are made of, as it was after one event of the log. */
export class TimelineIndex {
  readonly relations = new Relations();
  readonly entries = new EntryLists();
  /** The newest of all, without reposts. They are few, and mostly the same objects, so their room is not counted. */
  readonly #public = new EntryLists();
  readonly #namespace: string;
  /** One object for all posts of a person, so that a new name stands at all of them. */
  readonly #authors = new Map<UserId, UserRow>();

  /** Where something else than a new post or repost came last. */
  #changedAt: number;

  /** `readAt`: the place up to which everything is taken over from tables. */
  constructor(namespace: string, readAt: Position | null) {
    this.#namespace = namespace;
    this.#changedAt = readAt === null ? -1 : placeOf(readAt);
  }

  /** Have only new posts and reposts come after this position? */
  hasOnlyGrownSince(position: Position): boolean {
    return placeOf(position) >= this.#changedAt;
  }

  /** A new post or repost has its row. */
  apply({ event, user, position, entry }: IndexedEvent): void {
    if (entry !== undefined) {
      this.add(entry);
      if (entry.repost === null) this.addPublic(entry);
      return;
    }
    this.#changedAt = placeOf(position);
    if (event.type === 'PostDeleted') {
      for (const each of [...this.entries.ofPost(event.postId)]) this.#remove(each);
      for (const each of [...this.#public.ofPost(event.postId)]) this.#public.remove(everybody, each);
    } else if (event.type === 'RepostUndone') {
      for (const each of [...this.entries.ofPost(event.postId)]) if (each.repost?.by === user) this.#remove(each);
    } else if (event.type === 'ProfileChanged') {
      const author = this.#authors.get(user);
      const { type: _, ...changed } = event;
      if (author !== undefined) Object.assign(author, changed);
    } else this.relations.apply(event, user);
  }

  add(entry: PostEntry): void {
    if (entry.row) this.entries.add(this.relations.numberOf(entry.ownerId), entry);
  }

  /** In the order of the log. */
  addPublic(entry: PostEntry): void {
    if (entry.row && !entry.row.unlisted) this.#public.add(everybody, entry);
  }

  /** The row of a new post, as the read model has it but for the counts. Undefined if nothing is known of its author. */
  rowOf({ postId, text, inReplyTo, details }: PostCreated, { user, position, time }: Omit<IndexedEvent, 'event'>): PostRow | undefined {
    const author = this.#authors.get(user);
    return (
      author && {
        id: postId,
        text,
        createdAt: time,
        position,
        author,
        inReplyTo: inReplyTo?.postId ?? null,
        parentAuthorId: inReplyTo?.authorId ?? null,
        contentWarning: details?.contentWarning ?? null,
        sensitive: details?.sensitive ?? false,
        language: details?.language ?? null,
        unlisted: details?.visibility === 'unlisted',
        replyCount: 0,
        repostCount: 0,
        likeCount: 0,
      }
    );
  }

  /** The row, with the author that all posts of that person share. */
  withSharedAuthor(row: PostRow): PostRow {
    const known = this.#authors.get(row.author.id);
    if (known !== undefined) return { ...row, author: known };
    this.#authors.set(row.author.id, row.author);
    return row;
  }

  /** Drops old entries. Relations have to stay. */
  shrinkTo(bytesMax: number): void {
    this.entries.shrinkTo(bytesMax - this.relations.bytes);
  }

  // Pages are undefined if entries that have been dropped would be part of them.

  /** `own`: with what the viewer wrote and reposted. */
  home(viewer: UserId, own: boolean, range: IndexedRange): IndexedPage | undefined {
    const view = this.#viewOf(viewer);
    return mergePage(
      this.entries,
      this.#ownersOf(viewer, own),
      this.#there((post) => showsInHome(post, view, this.#namespace)),
      range,
    );
  }

  profile(viewer: UserId | null, user: UserId, { replies, reposts }: ProfileFilter, range: IndexedRange): IndexedPage | undefined {
    const view = this.#viewOf(viewer);
    const shows = ({ row, repost }: ShownPost) =>
      (repost === null ? replies || row.inReplyTo === null : reposts) && showsOnProfile([user, row.author.id], view);
    return mergePage(this.entries, Int32Array.of(this.relations.numberOf(user)), this.#there(shows), range);
  }

  /** Of everybody. */
  public(viewer: UserId | null, range: IndexedRange): IndexedPage | undefined {
    const view = this.#viewOf(viewer);
    return mergePage(
      this.#public,
      Int32Array.of(everybody),
      this.#there((post) => showsInPublic(post, null, view, this.#namespace)),
      range,
    );
  }

  /** Whom nobody sees shows nowhere. */
  #there(shows: (post: ShownPost) => boolean): (entry: PostEntry) => boolean {
    const { relations } = this;
    return ({ shown, ownerId }) => shown !== null && !relations.isAway(ownerId) && !relations.isAway(shown.row.author.id) && shows(shown);
  }

  #ownersOf(viewer: UserId, own: boolean): Int32Array {
    const followees = this.relations.followees(viewer);
    if (!own) return followees;
    const owners = new Int32Array(followees.length + 1);
    owners.set(followees, 1);
    owners[0] = this.relations.numberOf(viewer);
    return owners;
  }

  #viewOf(viewerId: UserId | null): Viewpoint {
    if (viewerId === null) return signedOut;
    const { relations } = this;
    return {
      viewerId,
      owners: { has: (other) => other === viewerId || relations.follows(viewerId, other) },
      blocked: relations.blocked(viewerId),
      blockedBy: relations.blockedBy(viewerId),
      muted: relations.muted(viewerId),
    };
  }

  #remove(entry: PostEntry): void {
    this.entries.remove(this.relations.numberOf(entry.ownerId), entry);
  }
}
