import DataLoader from 'dataloader';
import type { PostId } from './values/post-id.ts';
import type { UserId } from '../../events/ids.ts';
import { comparePositions, type Position } from '../../events/position.ts';
import { FlagLoader } from './loaders/flag-loader.ts';
import type { ViewerMarks, ViewerReactions, Relation } from './rows/viewer-state.ts';
import type { PostRow } from './rows/post-row.ts';
import type { UserRow } from './rows/user-row.ts';
import { when, type MaybePromise } from '../../platform/maybe-promise.ts';
import type { CachedViewer, HydrationCache } from './ports/hydration.ts';
import type { ReadModel } from './ports/read-model.ts';

/**
 * Batches and caches the reads of one request. Most requests use at most one loader, so each is created on first use.
 *
 * The `shown…` methods try the hydration cache first, and are meant for display. Only the loaders may refuse a command.
 */
export class Loaders {
  readonly #readModel: ReadModel;
  readonly #viewerId: UserId | null;
  #loaders: Map<string, unknown> | undefined;
  #minPosition: Position | undefined;
  #cache: HydrationCache | undefined;
  #cachedViewer: MaybePromise<CachedViewer> | undefined;

  constructor({ readModel }: { readonly readModel: ReadModel }, viewerId: UserId | null) {
    this.#readModel = readModel;
    this.#viewerId = viewerId;
  }

  /** Undefined until a timeline page or `hydration.attachCache` has found the cache up to date. */
  get cache(): HydrationCache | undefined {
    return this.#cache;
  }

  /** Ignores a cache that is older than a position this request has waited for. */
  useCache(cache: HydrationCache, position: Position): void {
    if (this.#minPosition !== undefined && comparePositions(position, this.#minPosition) < 0) return;
    this.#cache = cache;
    this.#cachedViewer = undefined;
  }

  /** Undefined for a visitor, and without a cache. */
  get cachedViewer(): MaybePromise<CachedViewer> | undefined {
    return this.#cachedViewer ?? this.#lookUpViewer();
  }

  shownUser(id: UserId): MaybePromise<UserRow | null> {
    return this.#cache ? this.#cache.user(id) : this.users.load(id);
  }

  shownPost(id: PostId): MaybePromise<PostRow | null> {
    return this.#cache ? this.#cache.post(this.#viewerId, id) : this.posts.load(id);
  }

  shownRelation(other: UserId, name: keyof Relation): MaybePromise<boolean> {
    const cached = this.#cache?.relation(this.#viewerId, other, name);
    return typeof cached === 'boolean' ? cached : this.#awaitRelation(cached, other, name);
  }

  /** A page calls this three times for each post, so a hit allocates nothing. */
  shownReaction(post: PostRow, name: keyof ViewerReactions): MaybePromise<boolean> {
    const viewer = this.cachedViewer;
    if (viewer instanceof Promise) return this.#awaitReaction(viewer, post, name);
    return viewer?.hasPost(name, post) ?? this.reactions.flag(post.id, name);
  }

  /** See `ViewerMarks.emoji`. */
  shownEmoji(post: PostRow): MaybePromise<string | null> {
    const viewer = this.cachedViewer;
    return viewer instanceof Promise ? viewer.then((row) => this.#emojiOf(row, post)) : this.#emojiOf(viewer, post);
  }

  get users(): DataLoader<UserId, UserRow | null> {
    return this.once('users', () => new DataLoader((ids) => this.#readModel.usersById(ids)));
  }

  get posts(): DataLoader<PostId, PostRow | null> {
    return this.once('posts', () => new DataLoader((ids) => this.#readModel.postsById(ids.map((id) => ({ id, viewer: this.#viewerId })))));
  }

  /** The viewer's relationship with another user. */
  get relations(): FlagLoader<UserId, Relation> {
    return this.once('relations', () => new FlagLoader((others) => this.#readModel.relations(this.#viewerId, others)));
  }

  /** The viewer's reactions to a post. Requires a logged-in viewer. */
  get reactions(): FlagLoader<PostId, ViewerMarks> {
    return this.once('reactions', () => new FlagLoader((posts) => this.#readModel.reactions(this.#viewer(), posts)));
  }

  /** Call this after waiting for the read model to reach `position`. It discards results loaded earlier, which may be stale. */
  advanceTo(position: Position): void {
    // Reset only once per position, so that fields which wait for the same position still share their queries.
    if (this.#minPosition !== undefined && comparePositions(position, this.#minPosition) <= 0) return;
    this.#loaders = undefined;
    this.#cache = undefined;
    this.#cachedViewer = undefined;
    this.#minPosition = position;
  }

  /** The latest position that this request has waited for. */
  get minPosition(): Position | undefined {
    return this.#minPosition;
  }

  /** Returns a feature's own loader for this request, creating it on first use. With `from`, the caller needs no closure. */
  once<Loader, From = undefined>(name: string, create: (from: From) => Loader, from?: From): Loader {
    this.#loaders ??= new Map();
    if (!this.#loaders.has(name)) this.#loaders.set(name, create(from!));
    return this.#loaders.get(name) as Loader;
  }

  #lookUpViewer(): MaybePromise<CachedViewer> | undefined {
    if (this.#cache === undefined || this.#viewerId === null) return undefined;
    const found = (this.#cachedViewer = this.#cache.viewer(this.#viewerId));
    // The callers handle a failure.
    if (found instanceof Promise) found.then((row) => this.#cachedViewer === found && (this.#cachedViewer = row)).catch(() => undefined);
    return found;
  }

  async #awaitReaction(viewer: Promise<CachedViewer>, post: PostRow, name: keyof ViewerReactions): Promise<boolean> {
    return (await viewer).hasPost(name, post) ?? this.reactions.flag(post.id, name);
  }

  #emojiOf(viewer: CachedViewer | undefined, { id }: PostRow): MaybePromise<string | null> {
    const cached = viewer?.emojiOf(id);
    return cached === undefined ? this.reactions.flag(id, 'emoji') : cached;
  }

  #awaitRelation(cached: Promise<boolean | undefined> | undefined, other: UserId, name: keyof Relation): MaybePromise<boolean> {
    return when(cached, (known) => {
      if (known !== undefined) return known;
      const viewer = name === 'requested' ? this.cachedViewer : undefined;
      return when(viewer, (row) => row?.has('possiblyRequested', other) !== false && this.relations.flag(other, name));
    });
  }

  #viewer(): UserId {
    if (this.#viewerId === null) throw new Error('this loader requires a logged-in viewer');
    return this.#viewerId;
  }
}
