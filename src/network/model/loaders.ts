import DataLoader from 'dataloader';
import type { PostId } from './post-id.ts';
import type { UserId } from '../../events/ids.ts';
import { comparePositions } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import { FlagLoader } from './flag-loader.ts';
import type { Marks, Relation } from './viewer-state.ts';
import type { PostRow } from './post-row.ts';
import type { UserRow } from './user-row.ts';
import { when } from '../../platform/maybe-promise.ts';
import type { HydrationCache } from './hydration.ts';
import type { MaybePromise } from '../../platform/maybe-promise.ts';
import type { ReadModel } from './read-model.ts';

/**
 * Batches and caches the reads of one request. Most requests use at most one loader, so each is created on first use.
 *
 * The `shown…` methods try the hydration cache first, and are only for display. The checks before a command use the loaders directly.
 */
export class Loaders {
  readonly #readModel: ReadModel;
  readonly #viewerId: UserId | null;
  #made: Map<string, unknown> | undefined;
  #madeAt: Position | undefined;
  #cache: HydrationCache | undefined;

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
    if (this.#madeAt === undefined || comparePositions(position, this.#madeAt) >= 0) this.#cache = cache;
  }

  shownUser(id: UserId): MaybePromise<UserRow | null> {
    return this.#cache ? this.#cache.user(id) : this.users.load(id);
  }

  shownPost(id: PostId): MaybePromise<PostRow | null> {
    return this.#cache ? this.#cache.post(this.#viewerId, id) : this.posts.load(id);
  }

  shownRelation(other: UserId, name: keyof Relation): MaybePromise<boolean> {
    return when(this.#cache?.relation(this.#viewerId, other, name), (known) => known ?? this.relations.flag(other, name));
  }

  shownMark(post: PostRow, name: keyof Marks): MaybePromise<boolean> {
    return when(this.#cache?.mark(this.#viewer(), post, name), (known) => known ?? this.marks.flag(post.id, name));
  }

  get users(): DataLoader<UserId, UserRow | null> {
    return this.once('users', () => new DataLoader((ids) => this.#readModel.usersById(ids)));
  }

  get posts(): DataLoader<PostId, PostRow | null> {
    return this.once('posts', () => new DataLoader((ids) => this.#readModel.postsById(ids.map((id) => ({ id, viewer: this.#viewerId })))));
  }

  /** Between the viewer and another user. */
  get relations(): FlagLoader<UserId, Relation> {
    return this.once('relations', () => new FlagLoader((others) => this.#readModel.relations(this.#viewerId, others)));
  }

  /** The viewer's reactions to a post. Requires a signed-in viewer. */
  get marks(): FlagLoader<PostId, Marks> {
    return this.once('marks', () => new FlagLoader((posts) => this.#readModel.marks(this.#viewer(), posts)));
  }

  /** The read model has reached a position that a field needs. Discards earlier results, which may be older. */
  reached(position: Position): void {
    // Once for each position, so that fields which ask for the same one share their statements.
    if (this.#madeAt !== undefined && comparePositions(position, this.#madeAt) <= 0) return;
    this.#made = undefined;
    this.#cache = undefined;
    this.#madeAt = position;
  }

  /** The latest position that a field has needed. */
  get reachedAt(): Position | undefined {
    return this.#madeAt;
  }

  /** Returns a feature's own loader for this request, creating it on first use. */
  once<Loader>(name: string, make: () => Loader): Loader {
    this.#made ??= new Map();
    if (!this.#made.has(name)) this.#made.set(name, make());
    return this.#made.get(name) as Loader;
  }

  #viewer(): UserId {
    if (this.#viewerId === null) throw new Error('without a session there is no viewer to relate to');
    return this.#viewerId;
  }
}
