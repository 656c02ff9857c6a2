import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import { all, when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { CachedThreads } from '../../../model/ports/hydration.ts';
import type { ResolvedPost } from '../../../model/rows/resolved-post.ts';
import type { ThreadIdentity, ThreadSummary } from '../../../model/rows/summaries.ts';
import type { ThreadLine } from '../../../model/rows/thread-line.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { blocksDomainOf, isHidden } from '../../../visibility/accounts-policy.ts';
import { canReadChannel, canViewPost, isInAudience, managesChannelOf } from '../../../visibility/policy.ts';
import type { TimelineIndex } from '../memory/timeline-index.ts';
import type { AccountDeletions } from './deletions.ts';
import { RowCache } from './row-cache.ts';
import { cachedRepliesMax, readThreadLinks, type ThreadLink } from './thread-links.ts';

type FindPost = (viewer: UserId | null, id: PostId) => MaybePromise<ResolvedPost | null>;

/** If more threads than this have changed while nobody has read any, all links are dropped. */
export const unplacedMax = 1_000;

/**
 * The part of the hydration cache that serves thread views. A walk stops at the first link that is not cached, because PostgreSQL walks a
 * thread in one statement. Reading the resulting lines then caches their links for the next viewer.
 */
export class ThreadCache implements CachedThreads {
  readonly #links: RowCache<PostId, ThreadLink>;
  readonly #index: TimelineIndex;
  readonly #findPost: FindPost;
  /** Events do not name a post's thread. These posts have changed the size of a thread that the cache has yet to look up. */
  readonly #unplaced = new Set<PostId>();

  constructor(database: Queryable, index: TimelineIndex, deletions: AccountDeletions, findPost: FindPost) {
    this.#links = new RowCache((ids) => readThreadLinks(database, ids), deletions);
    this.#index = index;
    this.#findPost = findPost;
  }

  apply(event: DomainEvent): void {
    // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- other events change no link, or discard the whole hydration cache
    switch (event.type) {
      case 'PostCreated':
        this.#links.invalidate(event.postId);
        if (!event.inReplyTo) return;
        this.#invalidateThread(event.postId, this.#links.peek(event.inReplyTo.postId));
        return this.#links.invalidate(event.inReplyTo.postId);
      case 'PostDeleted':
        this.#invalidateThread(event.postId, this.#links.peek(event.postId));
        return this.#links.invalidate(event.postId);
      case 'DeletedReplyLinked':
        return this.#links.invalidate(event.postId, event.parentId);
      case 'AnswerHidden':
        return this.#links.invalidate(event.postId);
      case 'ThreadLocked':
      case 'ThreadUnlocked':
        return this.#links.invalidate(event.threadId);
      case 'ReplyDetached':
        // This event does not name the parent.
        return this.#links.invalidateAll();
    }
  }

  identify(id: PostId): MaybePromise<ThreadIdentity> {
    return when(this.#links.get(id), (link) => {
      const { threadId } = link!;
      return threadId === id ? link! : when(this.#links.get(threadId), (first) => ({ threadId, isLocked: first!.isLocked }));
    });
  }

  /** Mirrors `readStates`, for a viewer who can read the thread. A page of a channel asks this for every post, so a hit waits for nothing. */
  summary(viewerId: UserId | null, id: PostId): MaybePromise<ThreadSummary | undefined> {
    if (this.#unplaced.size === 0) return this.#summarize(viewerId, id);
    return when(this.#invalidateUnplaced(), () => this.#summarize(viewerId, id));
  }

  /** Mirrors `readAncestorIds`. A cycle exceeds any `count`. */
  ancestorIds(id: PostId, count: number): MaybePromise<PostId[] | undefined> {
    return when(this.#links.get(id), (start) => {
      const ids: PostId[] = [];
      for (let link = start; link && ids.length < count; link = this.#links.peek(link.parentId) ?? null) {
        if (link.parentId === null) return ids.toReversed();
        ids.push(link.parentId);
      }
      return undefined;
    });
  }

  /** Mirrors the first page of `readDescendantIds`, for a viewer who may see all of its restricted replies. */
  descendantIds(viewer: UserId | null, id: PostId, count: number): MaybePromise<PostId[] | undefined> {
    return when(this.#links.get(id), (start) => {
      const ids: PostId[] = [];
      const restricted: PostId[] = [];
      const walk = ({ replies }: ThreadLink): boolean => {
        for (const reply of replies) {
          if (ids.length === count) break;
          const link = this.#links.peek(reply);
          // Imported replies can form a cycle.
          if (!link || reply === id) return false;
          ids.push(reply);
          if (link.isRestricted) restricted.push(reply);
          if (!walk(link)) return false;
        }
        return ids.length === count || replies.length < cachedRepliesMax;
      };
      if (!walk(start!)) return undefined;
      return when(all(restricted.map((reply) => this.#findPost(viewer, reply))), (posts) =>
        posts.every((post) => this.#isVisible(viewer, post)) ? ids : undefined,
      );
    });
  }

  /** Mirrors `loadLine`, for a reply that is certainly not hidden. */
  line(viewerId: UserId | null, id: PostId): MaybePromise<ThreadLine | undefined> {
    return when(all([this.#links.get(id), this.#findPost(viewerId, id)]), ([link, post]) => {
      const { parentId, threadId, mayBeHidden } = link!;
      const toLine = (unwanted: boolean, viewerMayHide: boolean): ThreadLine => {
        return { id, parentId, deleted: post === null, unwanted, hidden: false, viewerMayHide, viewerMayUnhide: false };
      };
      if (post === null) return toLine(false, false);
      if (mayBeHidden || !this.#canJudge(post)) return undefined;
      return when(this.#findPost(viewerId, threadId), (first) => {
        const viewer = this.#index.relations.viewer(viewerId);
        const { author, parentAuthorId, channel } = post.row;
        if (!isInAudience(viewer, post)) return toLine(true, false);
        const starter = first?.row.author.id;
        const isInCharge = viewerId !== null && (viewerId === parentAuthorId || viewerId === starter);
        const takesPart = channel === undefined || (canReadChannel(viewer, channel) && viewer.followees.has(channel.id));
        const mayHide = isInCharge && takesPart && author.id !== viewerId && author.id !== starter;
        const hidesAuthor = isHidden(viewer, author.id, 'active') || blocksDomainOf(viewer, author);
        return toLine(hidesAuthor && !managesChannelOf(viewer, post), mayHide);
      });
    });
  }

  #summarize(viewerId: UserId | null, id: PostId): MaybePromise<ThreadSummary | undefined> {
    return when(all([this.#links.get(id), this.#findPost(viewerId, id)]), ([link, post]) => {
      const { threadId } = link!;
      if (threadId === id) return this.#toSummary(viewerId, post, threadId, link!, post);
      const start = all([this.#links.get(threadId), this.#findPost(viewerId, threadId)]);
      return when(start, ([firstLink, first]) => this.#toSummary(viewerId, post, threadId, firstLink!, first));
    });
  }

  #toSummary(
    viewerId: UserId | null,
    post: ResolvedPost | null,
    threadId: PostId,
    { replyCount }: ThreadLink,
    first: ResolvedPost | null,
  ): ThreadSummary | undefined {
    const viewer = this.#index.relations.viewer(viewerId);
    const channel = post?.row.channel;
    if (channel && !canReadChannel(viewer, channel)) return undefined;
    if (first && !(this.#canJudge(first) && isInAudience(viewer, first))) return undefined;
    return { threadId, replyCount, mayBeInChannel: first === null || first.row.channel !== undefined };
  }

  /** `link` is that of any post in the thread, if it is cached. */
  #invalidateThread(postId: PostId, link: ThreadLink | null | undefined): void {
    if (link) return this.#links.invalidate(link.threadId);
    if (this.#unplaced.add(postId).size <= unplacedMax) return;
    this.#unplaced.clear();
    this.#links.invalidateAll();
  }

  #invalidateUnplaced(): MaybePromise<unknown> {
    const place = (id: PostId) => when(this.#links.get(id), (link) => this.#unplaced.delete(id) && this.#links.invalidate(link!.threadId));
    return all(Array.from(this.#unplaced, place));
  }

  #isVisible(viewerId: UserId | null, post: ResolvedPost | null): boolean {
    const { relations } = this.#index;
    return post !== null && this.#canJudge(post) && canViewPost(relations.viewer(viewerId), post, relations.stateOf(post.row.author.id));
  }

  /**
   * A post that is newer than the index may have been written after the viewer left its audience. That of an inactive account may have been
   * deleted without an event.
   */
  #canJudge({ row }: ResolvedPost): boolean {
    return this.#index.hasReached(row.position) && !this.#index.relations.isInactive(row.author.id);
  }
}
