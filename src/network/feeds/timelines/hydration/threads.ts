import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import { all, when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { CachedThreads } from '../../../model/ports/hydration.ts';
import type { ResolvedPost } from '../../../model/rows/resolved-post.ts';
import type { ThreadLine } from '../../../model/rows/thread-line.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { blocksDomainOf, isHidden } from '../../../visibility/accounts-policy.ts';
import { canReadChannel, canViewPost, isInAudience, managesChannelOf } from '../../../visibility/policy.ts';
import type { TimelineIndex } from '../memory/timeline-index.ts';
import type { AccountDeletions } from './deletions.ts';
import { RowCache } from './row-cache.ts';
import { cachedRepliesMax, readThreadLinks, type ThreadLink } from './thread-links.ts';

type FindPost = (viewer: UserId | null, id: PostId) => MaybePromise<ResolvedPost | null>;

/**
 * The part of the hydration cache that serves thread views. A walk stops at the first link that is not cached, because PostgreSQL walks a
 * thread in one statement. Reading the resulting lines then caches their links for the next viewer.
 */
export class ThreadCache implements CachedThreads {
  readonly #links: RowCache<PostId, ThreadLink>;
  readonly #index: TimelineIndex;
  readonly #findPost: FindPost;

  constructor(database: Queryable, index: TimelineIndex, deletions: AccountDeletions, findPost: FindPost) {
    this.#links = new RowCache((ids) => readThreadLinks(database, ids), deletions);
    this.#index = index;
    this.#findPost = findPost;
  }

  apply(event: DomainEvent): void {
    if (event.type === 'PostCreated' && event.inReplyTo) this.#links.invalidate(event.postId, event.inReplyTo.postId);
    else if (event.type === 'DeletedReplyLinked') this.#links.invalidate(event.postId, event.parentId);
    else if (event.type === 'AnswerHidden') this.#links.invalidate(event.postId);
    // This event does not name the parent.
    else if (event.type === 'ReplyDetached') this.#links.invalidateAll();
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
