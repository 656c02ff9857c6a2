import type { DomainEvent } from '../../../../events/event-types.ts';
import type { LogId, UserId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { isJustWritten, type PostId } from '../../../model/values/post-id.ts';
import type { PostCreated } from '../../../content/posts/events.ts';
import { readPostStates, readUsers, readWholePosts, type CachedUser, type LivePost } from './queries.ts';
import type { CachedPost } from '../../../model/ports/hydration.ts';
import { positionToNumber } from '../memory/entry-lists.ts';
import type { TimelineIndex } from '../memory/timeline-index.ts';
import type { AccountDeletions } from './deletions.ts';
import type { ViewerCache } from './viewers.ts';
import { moveLike, type LikeEvent } from './like-emojis.ts';
import { heart } from '../../../../text/emoji.ts';
import { RowCache } from './row-cache.ts';
import type { ResolvedPost } from '../../../model/rows/resolved-post.ts';
import { when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import { type ChannelRow, isChannelId } from '../../../model/values/channel.ts';
import { findChannels } from '../../../content/channels/queries.ts';
import { readHolders } from '../../../model/handle-holders.ts';
import type { Holder } from '../../../model/rows/user-row.ts';

const newPost = {
  quoteCount: 0,
  isHiddenReply: false,
  quotedAuthorId: null,
  content: undefined,
  replyCount: 0,
  repostCount: 0,
  likeCount: 0,
};

const holdersBytesMax = 2 * 1024 ** 2;
const postsBytesMax = 24 * 1024 ** 2;
const bytesOfPost = (post: LivePost | null) =>
  120 + (post?.content ? 2 * JSON.stringify(post.content).length : 0) + (post?.emojiCounts ? 40 * Object.keys(post.emojiCounts).length : 0);

/** The cached rows that every page of posts needs, and how events change them. */
export class PageRows {
  readonly posts: RowCache<PostId, LivePost>;
  readonly users: RowCache<UserId, CachedUser>;
  readonly channels: RowCache<UserId, ChannelRow>;
  readonly holders: RowCache<UserId, Holder>;
  readonly #viewers: ViewerCache;
  readonly #index: TimelineIndex;

  constructor(database: Queryable, logId: LogId, index: TimelineIndex, deletions: AccountDeletions, viewers: ViewerCache) {
    this.posts = new RowCache((ids) => this.#readPosts(database, logId, ids), deletions, postsBytesMax, bytesOfPost);
    this.users = new RowCache((ids) => readUsers(database, ids), deletions);
    this.channels = new RowCache((ids) => findChannels(database, ids), deletions);
    this.holders = new RowCache((ids) => readHolders(database, ids), deletions, holdersBytesMax);
    this.#viewers = viewers;
    this.#index = index;
  }

  /** The post's content, if that needs no query. Most posts that someone asks for have just been on a timeline. */
  contentOf(id: PostId): ResolvedPost | undefined {
    return this.posts.peek(id)?.content ?? this.#indexed(id);
  }

  /** Null if the post does not exist. */
  wholePost(id: PostId): MaybePromise<CachedPost | null> {
    return when(this.posts.get(id), (post): MaybePromise<CachedPost | null> => {
      if (post === null) return null;
      const content = post.content ?? this.#indexed(id);
      if (content === undefined) {
        // The index has evicted the post since.
        this.posts.invalidate(id);
        return this.wholePost(id);
      }
      return {
        row: content.row,
        mentionedIds: content.mentionedIds,
        isHiddenReply: post.isHiddenReply,
        quotedAuthorId: post.quotedAuthorId,
      };
    });
  }

  #indexed(id: PostId): ResolvedPost | undefined {
    const entry = this.#index.entries.find(id);
    return entry?.repost === null ? entry : undefined;
  }

  async #readPosts(database: Queryable, logId: LogId, ids: readonly PostId[]): Promise<Map<PostId, LivePost>> {
    const { indexed, others } = Object.groupBy(ids, (id) => (this.#indexed(id) ? 'indexed' : 'others'));
    const found = await Promise.all([
      indexed ? readPostStates(database, indexed) : [],
      others ? readWholePosts(database, logId, others) : [],
    ]);
    return new Map(found.flat());
  }

  /** Returns false for an event without a case. */
  apply(event: DomainEvent, user: UserId, position: Position, time: number): boolean {
    if (isChannelId(user)) this.channels.invalidate(user);
    // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- a new event is safe without a case
    switch (event.type) {
      case 'PostCreated':
        if (event.inReplyTo) this.posts.invalidate(event.inReplyTo.postId);
        if (event.details?.quote) this.posts.invalidate(event.details.quote.postId);
        this.#applyNewPost(event, user, position, time);
        return true;
      case 'PostDeleted':
        this.#invalidateTargetCounts(event.postId);
        this.posts.invalidate(event.postId);
        this.users.invalidate(user);
        return true;
      case 'QuoteRevoked':
      case 'QuoteHeld':
      case 'QuoteApproved':
      case 'ReplyDetached':
        this.#invalidateTargetCounts(event.postId);
        this.posts.invalidate(event.postId);
        return true;
      case 'PostEdited':
      case 'PollRemoved':
      case 'LinkPreviewAttached':
      case 'LinkPreviewRemoved':
      case 'QuotePolicyChanged':
      case 'AnswerHidden':
      case 'AnswerUnhidden':
        this.posts.invalidate(event.postId);
        return true;
      case 'PostLiked':
      case 'PostUnliked':
        this.#applyLike(user, event, positionToNumber(position));
        return true;
      case 'PostReposted':
      case 'RepostUndone':
      case 'PostBookmarked':
      case 'BookmarkRemoved':
        this.posts.invalidate(event.postId);
        return true;
      case 'UserRegistered':
      case 'RemoteActorChanged':
      case 'ProfileChanged':
      case 'JoinDateSet':
      case 'AccountMoved':
      case 'AccountMoveCanceled':
      case 'AccountLocked':
      case 'AccountDeleted':
        this.users.invalidate(user);
        return true;
      case 'HandleChanged':
        this.users.invalidate(user);
        this.holders.invalidate(event.nameId);
        return true;
      case 'HandleForgotten':
        this.holders.invalidate(event.nameId);
        return true;
      case 'UserFollowed':
        this.#applyFollow(user, event.followeeId, positionToNumber(position));
        return true;
      case 'UserUnfollowed':
        this.users.invalidate(user, event.followeeId);
        return true;
      case 'FollowerAccepted':
      case 'FollowerRemoved':
        this.users.invalidate(user, event.followerId);
        return true;
      case 'UserBlocked':
        this.users.invalidate(user, event.blockedId);
        return true;
      default:
        return false;
    }
  }

  /** The accounts that gain the most followers are also on the most pages. */
  #applyFollow(user: UserId, id: UserId, place: number): void {
    const [followee, { relations, position }] = [this.users.peek(id), this.#index];
    this.users.invalidate(user);
    // The index has yet to apply this batch, so it can judge only a row that the batch has not changed.
    const isCurrent = followee && position && followee.upTo < place && followee.upTo <= positionToNumber(position);
    if (!isCurrent || followee.locked || !relations.canStartToFollow(user, id)) return this.users.invalidate(id);
    const row = Object.freeze({ ...followee.row, followerCount: followee.row.followerCount + 1 });
    this.users.replace(id, { ...followee, row, upTo: place });
  }

  /** Invalidates the counts of the posts that this post replies to or quotes, for events that do not name them. */
  #invalidateTargetCounts(id: PostId): void {
    const row = (this.posts.peek(id)?.content ?? this.#index.entries.find(id))?.row;
    if (row === undefined) return this.posts.invalidateAll();
    if (row.inReplyTo) this.posts.invalidate(row.inReplyTo);
    if (row.quotedId) this.posts.invalidate(row.quotedId);
  }

  /** Likes are most of all writes, and concern the posts that most pages show. */
  #applyLike(user: UserId, event: LikeEvent, place: number): void {
    const id = event.postId;
    const counts = this.posts.peek(id);
    // The log also records repeated likes, which do not count.
    const before = counts && counts.upTo < place ? this.#viewers.emojiBefore(user, id, place) : undefined;
    if (!counts || before === undefined) return this.posts.invalidate(id);
    const after = event.type === 'PostLiked' ? (event.emoji ?? before ?? heart) : null;
    const likeCount = counts.likeCount + Number(after !== null) - Number(before !== null);
    this.posts.replace(id, { ...counts, likeCount, emojiCounts: moveLike(counts.emojiCounts, before, after) });
  }

  /** Pages will soon show the new post. If its author is cached, they need no query for it. */
  #applyNewPost(post: PostCreated, user: UserId, position: Position, time: number): void {
    const { postId, details } = post;
    const [author, place] = [this.users.peek(user), positionToNumber(position)];
    // An import may add a post after its replies.
    if (!author || author.upTo >= place || post.history || !isJustWritten(postId, time)) {
      this.posts.invalidate(postId);
      return this.users.invalidate(user);
    }
    if (!details?.channel)
      this.users.replace(user, { ...author, row: Object.freeze({ ...author.row, postCount: author.row.postCount + 1 }), upTo: place });
    // Only the read model can resolve a quote.
    if (details?.quote) this.posts.invalidate(postId);
    else this.posts.prime(postId, { place, upTo: place, ...newPost });
  }
}
