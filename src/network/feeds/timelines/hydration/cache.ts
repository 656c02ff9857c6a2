import type { Clock } from '../../../../platform/clock.ts';
import type { DomainEvent } from '../../../../events/event-types.ts';
import type { EventLog } from '../../../../events/event-log.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { QuoteState } from '../../../content/quotes/queries.ts';
import type { FollowOptions } from '../../../graph/follow-options/events.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import type { Holder, UserRow } from '../../../model/rows/user-row.ts';
import { isDeletionInProgress } from './queries.ts';
import type { CachedPost, CachedViewer, HydrationCache, PostSet } from '../../../model/ports/hydration.ts';
import { positionToNumber } from '../memory/entry-lists.ts';
import type { TimelineIndex } from '../memory/timeline-index.ts';
import { all, when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import { AccountDeletions } from './deletions.ts';
import { ShownPosts } from './shown-posts.ts';
import { RowCache } from './row-cache.ts';
import { PageRows } from './page-rows.ts';
import { noMentions, type ResolvedPost } from '../../../model/rows/resolved-post.ts';
import { isBlocked, isHidden } from '../../../visibility/accounts-policy.ts';
import { canViewPost, isMeantFor, passesFeedRules } from '../../../visibility/policy.ts';
import type { AccountSummary, PostSummary } from '../../../model/rows/summaries.ts';
import type { PublicCandidate } from '../../../model/rows/candidate-facts.ts';
import { CandidateCache } from '../../ranked/candidates/cache.ts';
import { ListCache } from '../../lists/cache.ts';
import { NotificationCache } from '../../notifications/cache.ts';
import { ThreadCache } from './threads.ts';
import { ViewerCache } from './viewers.ts';
import type { Relation } from '../../../model/rows/viewer-state.ts';
import { readAccountSummaries } from '../../../content/posts/account-summary-queries.ts';
import type { ChannelRow } from '../../../model/values/channel.ts';
import type { RepostTime } from '../../../model/values/repost-time.ts';

/** These rows are small, so this size holds more users than the cache of profiles does. */
const accountsBytesMax = 6 * 1024 ** 2;

/** The events that change an `AccountSummary` without discarding the whole cache. */
const accountEvents = new Set<DomainEvent['type']>(['PostCreated', 'PostDeleted', 'UserRegistered', 'AccountLocked', 'PrivacyChosen']);

/**
 * Each row is read from PostgreSQL once, and updated or dropped when an event changes it. No row is specific to a pair of viewer and post,
 * so even a page that a viewer has never seen usually needs no query. Visibility is checked per request, with the relationships in the
 * timeline index.
 */
export class IndexedHydrationCache implements HydrationCache {
  readonly deletions: AccountDeletions;
  readonly lists: ListCache;
  readonly notifications: NotificationCache;
  readonly threads: ThreadCache;
  readonly #viewers: ViewerCache;
  readonly #candidates: CandidateCache;
  /** Only the Mastodon API and `User.staffRole` read these. */
  readonly #accounts: RowCache<UserId, AccountSummary>;
  readonly #rows: PageRows;
  readonly #shown: ShownPosts;
  readonly #index: TimelineIndex;

  constructor(database: Queryable, { id: logId, namespace }: Pick<EventLog, 'id' | 'namespace'>, index: TimelineIndex, clock: Clock) {
    this.deletions = new AccountDeletions(() => isDeletionInProgress(database), clock);
    this.lists = new ListCache(database, index.relations, this.deletions);
    this.notifications = new NotificationCache({ database, namespace, relations: index.relations, deletions: this.deletions });
    this.threads = new ThreadCache(database, index, this.deletions, (viewer, id) => this.#findPost(viewer, id));
    this.#viewers = new ViewerCache(database, this.deletions);
    this.#accounts = new RowCache((ids) => readAccounts(database, ids), this.deletions, accountsBytesMax);
    this.#rows = new PageRows(database, logId, index, this.deletions, this.#viewers);
    this.#candidates = new CandidateCache(database, index, this.deletions);
    this.#shown = new ShownPosts(this.#rows, this.deletions);
    this.#index = index;
  }

  /**
   * Invalidates what the event changes. Call it after the read model has applied the event, and before the index does. Returns false for an
   * event without a case. If such an event declares that it affects the cache, the whole cache must be discarded.
   */
  apply(event: DomainEvent, user: UserId, position: Position, time: number): boolean {
    this.lists.apply(event, user);
    this.notifications.apply(event, user, position, time);
    this.threads.apply(event);
    this.#candidates.apply(event);
    if (accountEvents.has(event.type)) this.#accounts.invalidate(user);
    if (event.type === 'AccountDeleted') this.deletions.begin();
    const hasCase = this.#rows.apply(event, user, position, time);
    // This comes last, because the count of likes depends on what the user liked before.
    this.#viewers.apply(event, user, positionToNumber(position));
    return hasCase;
  }

  /** The entries' posts with current counts. Undefined if any of them was deleted. */
  hydrate(entries: readonly { readonly row: PostRow }[]): MaybePromise<readonly PostRow[] | undefined> {
    return when(all(entries.map(({ row }) => this.withCounts(row))), (rows) => (rows.every((row) => row !== null) ? rows : undefined));
  }

  withCounts(row: PostRow): MaybePromise<PostRow | null> {
    return this.#shown.of(row);
  }

  uncheckedPost(id: PostId): MaybePromise<CachedPost | null> {
    return this.#rows.wholePost(id);
  }

  /** What a visitor may see depends on the profile of a remote author, and a cached post has the profile of the time when it was read. */
  postToCheck(viewerId: UserId | null, id: PostId): MaybePromise<CachedPost | null> {
    if (viewerId !== null) return this.uncheckedPost(id);
    return when(this.uncheckedPost(id), (post) =>
      post?.row.remote ? when(this.withCounts(post.row), (row) => row && { ...post, row }) : post,
    );
  }

  post(viewerId: UserId | null, id: PostId): MaybePromise<PostRow | null> {
    const { relations } = this.#index;
    return when(this.#findPost(viewerId, id), (post) =>
      post && canViewPost(relations.viewer(viewerId), post, relations.stateOf(post.row.author.id)) ? this.withCounts(post.row) : null,
    );
  }

  #findPost(viewerId: UserId | null, id: PostId): MaybePromise<ResolvedPost | null> {
    const content = this.#rows.contentOf(id);
    return content && (viewerId !== null || !content.row.remote) ? content : this.postToCheck(viewerId, id);
  }

  postIdAt(author: UserId, position: Position): MaybePromise<PostId | undefined> {
    const { entries, relations } = this.#index;
    // The index would keep a number for a user who does not exist.
    return when(this.user(author), (user) => {
      if (user === null) return undefined;
      const place = positionToNumber(position);
      let entry = entries.findAt(relations.numberOf(author), place);
      // A post in a channel is an entry of that channel.
      if (entry === undefined) for (const channel of relations.joinedChannels(author)) entry ??= entries.findAt(channel, place);
      return entry?.repost === null ? entry.postId : undefined;
    });
  }

  /** Mirrors `ancestorsSql`. */
  showsAsAncestor(viewerId: UserId | null, post: CachedPost): boolean {
    const { relations } = this.#index;
    const viewer = relations.viewer(viewerId);
    const authorState = relations.stateOf(post.row.author.id);
    return !post.isHiddenReply && passesFeedRules(viewer, post, authorState) && isMeantFor(viewer, post, authorState);
  }

  /** Mirrors `findQuoteStates`. */
  quoteState(viewerId: UserId | null, id: PostId): MaybePromise<QuoteState> {
    const { relations } = this.#index;
    return when(this.uncheckedPost(id), (post): QuoteState => {
      if (!post?.quotedAuthorId) return 'REVOKED';
      const state = relations.stateOf(post.quotedAuthorId);
      const isQuoteBlocked = isBlocked(relations.viewer(post.row.author.id), post.quotedAuthorId, state);
      return isQuoteBlocked || isHidden(relations.viewer(viewerId), post.quotedAuthorId, state) ? 'UNAVAILABLE' : 'SHOWN';
    });
  }

  user(id: UserId): MaybePromise<UserRow | null> {
    return this.#index.relations.isInactive(id) ? null : when(this.#rows.users.get(id), (cached) => cached?.row ?? null);
  }

  holder(nameId: UserId): MaybePromise<Holder | null> {
    return this.#rows.holders.get(nameId);
  }

  channel(id: UserId): MaybePromise<ChannelRow | null> {
    return this.#rows.channels.get(id);
  }

  /** Mirrors `findMentions`. */
  mentionedUsers(viewerId: UserId | null, id: PostId): MaybePromise<UserRow[]> {
    const { entries, relations } = this.#index;
    return when<ResolvedPost | null, UserRow[]>(entries.find(id) ?? this.uncheckedPost(id), (post) => {
      const visible = (post?.mentionedIds ?? noMentions).filter(
        (user) => !isBlocked(relations.viewer(viewerId), user, relations.stateOf(user)),
      );
      return when(all(visible.map((user) => this.user(user))), (users) => users.filter((user) => user !== null));
    });
  }

  publicCandidate(id: PostId): MaybePromise<PublicCandidate | null> {
    return this.#candidates.get(id);
  }

  repostTime(reposter: UserId, position: Position): RepostTime | undefined {
    const { entries, relations } = this.#index;
    return entries.findAt(relations.numberOf(reposter), positionToNumber(position))?.repost ?? undefined;
  }

  accountSummary(id: UserId): MaybePromise<AccountSummary> {
    return this.#accounts.get(id) as MaybePromise<AccountSummary>;
  }

  viewer(id: UserId): MaybePromise<CachedViewer> {
    return this.#viewers.get(id);
  }

  /** Mirrors `readSummaries`, for a viewer who has muted no thread. Looking up each post's thread would cost as much as that statement. */
  postSummary(viewer: CachedViewer | undefined, post: PostRow): MaybePromise<PostSummary | undefined> {
    if (viewer && !viewer.isEmpty('mutedThreads')) return undefined;
    const has = (name: PostSet) => (viewer ? viewer.hasPost(name, post) : false);
    const [liked, reposted, bookmarked, pinned] = [has('liked'), has('reposted'), has('bookmarked'), has('pinned')];
    if (liked === undefined || reposted === undefined || bookmarked === undefined || pinned === undefined) return undefined;
    return when(this.#rows.posts.get(post.id), (counts) => ({
      liked,
      reposted,
      bookmarked,
      pinned,
      muted: false,
      quotes: counts?.quoteCount ?? 0,
    }));
  }

  relation(viewer: UserId | null, other: UserId, name: keyof Relation): MaybePromise<boolean | undefined> {
    const { relations } = this.#index;
    if (name === 'locked') return relations.everPrivate.has(other) && this.#isLocked(other);
    if (viewer === null) return false;
    switch (name) {
      case 'follows':
        return relations.follows(viewer, other);
      case 'followedBy':
        return relations.follows(other, viewer);
      case 'blocks':
        return relations.blocked.get(viewer).has(other);
      case 'blockedBy':
        return relations.blockedBy.get(viewer).has(other);
      case 'mutes':
        return relations.muted.get(viewer).has(other);
      case 'requested':
        return relations.everPrivate.has(other) && this.#hasRequested(viewer, other);
      case 'requestedBy':
        return this.#hasRequested(other, viewer);
    }
  }

  /** The index can only rule options out: it does not record which follower wants to be notified. */
  followOptions(follower: UserId, followee: UserId): FollowOptions | undefined {
    const { notifyingAuthors, hiddenRepostersAndChannels } = this.#index.relations;
    const mayHaveOptions = notifyingAuthors.has(followee) || hiddenRepostersAndChannels.get(follower).has(followee);
    return mayHaveOptions ? undefined : { notify: false, hideReposts: false };
  }

  #isLocked(user: UserId): MaybePromise<boolean | undefined> {
    return when(this.#rows.users.get(user), (cached) => cached?.locked);
  }

  #hasRequested(follower: UserId, followee: UserId): MaybePromise<false | undefined> {
    return when(this.#rows.users.get(followee), (cached) =>
      cached?.hasFollowRequests && !this.#index.relations.follows(follower, followee) ? undefined : false,
    );
  }
}

async function readAccounts(db: Queryable, ids: readonly UserId[]): Promise<Map<UserId, AccountSummary>> {
  const summaries = await readAccountSummaries(db, { viewer: null, ids });
  return new Map(ids.map((id, index) => [id, summaries[index]!]));
}
