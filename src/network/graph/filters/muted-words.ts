import { EventEmitter } from 'node:events';
import type { Clock } from '../../../platform/clock.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import { comparePositions, type Position } from '../../../events/position.ts';
import { LargeMap } from '../../../platform/collections/large-collections.ts';
import type { PageRange } from '../../../projections/pages.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { filterEventTypes } from './events.ts';
import type { FilterContext } from './filter.ts';
import { filterPage, type Posts, type ReadPosts } from './filter-page.ts';
import { postPattern } from './patterns.ts';
import { findRules, findRulesAfter } from './queries.ts';
import { evolveRules, hidesIn, isEmpty, matchRules, noRules, type Rules } from './rules.ts';

interface Change {
  readonly event: DomainEvent;
  readonly user: UserId;
}

/** The size of the cache of post patterns. Many users read the same few posts. */
const patternsMax = 5_000;

/**
 * Caches all users' muted words and filters, updated from the log. For a user without any, a page or subscription event costs one map
 * lookup.
 */
export class MutedWords {
  readonly #database: Queryable;
  readonly #clock: Clock;
  /** Emits the ids of users whose rules have changed. */
  readonly #changes = new EventEmitter().setMaxListeners(0);
  readonly #patterns = new Map<string, string>();
  #byUser = new LargeMap<UserId, Rules>();
  #position: Position | undefined;
  /** The events received from the log subscriber during the initial load. Undefined once loading has finished. */
  #buffered: Change[] | undefined = [];

  constructor(database: Queryable, clock: Clock) {
    this.#clock = clock;
    this.#database = database;
  }

  /** The viewer's rules as of `position` or later. The read model must have reached that position, and is queried if the cache has not. */
  rulesFor(viewer: UserId | null, position?: Position): Rules | Promise<Rules> {
    if (viewer === null) return noRules;
    const isCurrent = this.#buffered === undefined && (position === undefined || comparePositions(this.#position!, position) >= 0);
    return isCurrent ? (this.#byUser.get(viewer) ?? noRules) : findRules(this.#database, viewer);
  }

  /** The rules that match the post. None match the viewer's own posts. */
  match(post: PostRow, viewer: UserId | null, rules: Rules): Rules {
    if (isEmpty(rules) || post.author.id === viewer) return noRules;
    if (this.#patterns.size >= patternsMax) this.#patterns.clear();
    const version = post.edited ? `${post.id} ${post.edited.count}` : post.id;
    const pattern = this.#patterns.get(version) ?? postPattern(post);
    this.#patterns.set(version, pattern);
    return matchRules(rules, pattern, this.#clock.now());
  }

  /** A synchronous check for subscription events. Call `prepare` first. */
  hides(post: PostRow | undefined, viewer: UserId | null, context: FilterContext): boolean {
    const rules = viewer === null ? undefined : this.#byUser.get(viewer);
    return rules !== undefined && post !== undefined && hidesIn(context, this.match(post, viewer, rules));
  }

  /** Calls `onChange` after each change to the user's rules, until `signal` aborts. */
  watch(user: UserId, signal: AbortSignal, onChange: (position: Position) => void): void {
    if (signal.aborted) return;
    this.#changes.on(user, onChange);
    signal.addEventListener('abort', () => this.#changes.off(user, onChange));
  }

  /** Loads one viewer's rules early, because clients may reconnect to a restarted gateway before the initial load has finished. */
  async prepare(viewer: UserId | null): Promise<void> {
    if (viewer === null || this.#buffered === undefined) return;
    const rules = await findRules(this.#database, viewer);
    if (this.#buffered !== undefined) this.#byUser.set(viewer, rules);
  }

  /** `from` is the log subscriber's starting position, which the read model must have reached. Reapplying events after it is idempotent. */
  async load(from: Position): Promise<void> {
    const byUser = new LargeMap<UserId, Rules>();
    let last: UserId | undefined;
    do {
      const found = await findRulesAfter(this.#database, last);
      for (const { user_id, words, filters } of found) byUser.set(user_id, { words, filters });
      last = found.at(-1)?.user_id;
    } while (last !== undefined);
    const buffered = this.#buffered ?? [];
    this.#byUser = byUser;
    this.#buffered = undefined;
    this.apply(buffered, this.#position ?? from);
  }

  apply(changes: readonly Change[], end: Position): void {
    const changed = new Set<UserId>();
    for (const { event, user } of changes) {
      if (!filterEventTypes.includes(event.type) && event.type !== 'AccountDeleted') continue;
      this.#buffered?.push({ event, user });
      const rules = evolveRules(this.#byUser.get(user) ?? noRules, event);
      if (isEmpty(rules)) this.#byUser.delete(user);
      else this.#byUser.set(user, rules);
      changed.add(user);
    }
    this.#position = end;
    for (const user of changed) this.#changes.emit(user, end);
  }
}

interface Reader {
  readonly viewerId: UserId | null;
  readonly services: { readonly mutedWords: MutedWords };
}

/** Reads a page without the posts that the viewer's muted words and filters hide in this context, or that fail `isWanted`. */
export async function withoutMutedWords(
  { viewerId, services: { mutedWords } }: Reader,
  context: FilterContext,
  range: PageRange,
  read: ReadPosts,
  isWanted?: (post: PostRow) => boolean,
): Promise<Posts> {
  const first = await read(range);
  const rules = await mutedWords.rulesFor(viewerId, first.pageInfo.position);
  if (isEmpty(rules) && isWanted === undefined) return first;
  const isShown = (post: PostRow) => (isWanted?.(post) ?? true) && !hidesIn(context, mutedWords.match(post, viewerId, rules));
  return filterPage(first, range, read, isShown);
}
