import DataLoader from 'dataloader';
import type { PostId } from './post-id.ts';
import type { UserId } from '../../events/ids.ts';
import { comparePositions } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import { FlagLoader } from './flag-loader.ts';
import type { Marks, Relation } from './viewer-state.ts';
import type { PostRow } from './post-row.ts';
import type { UserRow } from './user-row.ts';
import type { ReadModel } from '../read-model.ts';
import { when } from '../../platform/maybe-promise.ts';
import type { HydrationCache } from './hydration.ts';
import type { MaybePromise } from '../../platform/maybe-promise.ts';
import { known } from './graphql/asks-for-counts.ts';

interface Reads {
  readonly readModel: ReadModel;
}

/**
 * Reads of one operation in few statements. What is asked for in one turn of the event loop is read at once, and no row twice.
 *
 * Most operations use none or one of the loaders, so each is made at its first use.
 */
export class Loaders {
  readonly #readModel: ReadModel;
  readonly #viewerId: UserId | null;
  #made: Map<string, unknown> | undefined;
  #madeAt: Position | undefined;
  #facts: HydrationCache | undefined;

  constructor({ readModel }: Reads, viewerId: UserId | null) {
    this.#readModel = readModel;
    this.#viewerId = viewerId;
  }

  /** There once a page has found the gateway's memory up to date. They are for showing: what decides on a command asks the loaders below. */
  get facts(): HydrationCache | undefined {
    return this.#facts;
  }

  /** `position`: they are no older than this. */
  useCache(facts: HydrationCache, position: Position): void {
    if (this.#madeAt === undefined || comparePositions(position, this.#madeAt) >= 0) this.#facts = facts;
  }

  shownUser(id: UserId): MaybePromise<UserRow | null> {
    return this.#facts ? this.#facts.user(id) : this.users.load(id);
  }

  shownPost(id: PostId): MaybePromise<PostRow | null> {
    return this.#facts ? this.#facts.post(this.#viewerId, id) : this.posts.load(id);
  }

  shownRelation(other: UserId, name: keyof Relation): MaybePromise<boolean> {
    return when(this.#facts?.relation(this.#viewerId, other, name), (known) => known ?? this.relations.flag(other, name));
  }

  shownMark(post: PostRow, name: keyof Marks): MaybePromise<boolean> {
    return when(this.#facts?.mark(this.#viewer(), post, name), (known) => known ?? this.marks.flag(post.id, name));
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

  /** What the viewer did with a post. Only with a session. */
  get marks(): FlagLoader<PostId, Marks> {
    return this.once('marks', () => new FlagLoader((posts) => this.#readModel.marks(this.#viewer(), posts)));
  }

  /** The read model has reached a position that a field needs. Forgets what other fields have read: it may be older. */
  reached(position: Position): void {
    // Once for each position, so that fields which ask for the same one share their statements.
    if (this.#madeAt !== undefined && comparePositions(position, this.#madeAt) <= 0) return;
    this.#made = undefined;
    this.#facts = undefined;
    this.#madeAt = position;
  }

  /** The latest position that a field has needed. */
  get reachedAt(): Position | undefined {
    return this.#madeAt;
  }

  /** A loader that only one subject uses stands there, and is kept here by its name. */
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
