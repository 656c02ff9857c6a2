import { EventEmitter } from 'node:events';
import type { Clock } from '../../../platform/clock.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import { comparePositions } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';
import { LargeMap } from '../../../platform/collections/large-collections.ts';
import type { PageRange } from '../../../projections/pages.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import type { PostRow } from '../../model/post-row.ts';
import { changesMutedWords } from './events.ts';
import type { FilterContext } from './filter.ts';
import { filterPage } from './filter-page.ts';
import type { Posts, ReadPosts } from './filter-page.ts';
import { patternOfPost } from './patterns.ts';
import { findRules, findRulesAfter } from './queries.ts';
import { evolveRules, hidesIn, isEmpty, matchRules, noRules } from './rules.ts';
import type { Rules } from './rules.ts';

interface Change {
  readonly event: DomainEvent;
  readonly user: UserId;
}

/** Posts whose patterns are kept, since many read the same few. */
const patternsMax = 5_000;

/** Caches everybody's muted words and filters, updated from the log. For a user without any, a page or a push costs one map lookup. */
export class MutedWords {
  readonly #database: Session;
  readonly #clock: Clock;
  /** Emits the ids of users whose rules have changed. */
  readonly #changes = new EventEmitter().setMaxListeners(0);
  readonly #patterns = new Map<string, string>();
  #byUser = new LargeMap<UserId, Rules>();
  #position: Position | undefined;
  /** What the follower has brought so far; undefined once all is loaded. */
  #missed: Change[] | undefined = [];

  constructor(database: Session, clock: Clock) {
    this.#clock = clock;
    this.#database = database;
  }

  /** No older than `position`, which the read model has reached. Where memory is behind, that is asked. */
  of(viewer: UserId | null, position?: Position): Rules | Promise<Rules> {
    if (viewer === null) return noRules;
    const isCurrent = this.#missed === undefined && (position === undefined || comparePositions(this.#position!, position) >= 0);
    return isCurrent ? (this.#byUser.get(viewer) ?? noRules) : findRules(this.#database, viewer);
  }

  /** The rules that match the post. None match the viewer's own posts. */
  foundIn(post: PostRow, viewer: UserId | null, rules: Rules): Rules {
    if (isEmpty(rules) || post.author.id === viewer) return noRules;
    if (this.#patterns.size >= patternsMax) this.#patterns.clear();
    const version = post.edited ? `${post.id} ${post.edited.count}` : post.id;
    const written = this.#patterns.get(version) ?? patternOfPost(post);
    this.#patterns.set(version, written);
    return matchRules(rules, written, this.#clock.now());
  }

  /** For pushes, which cannot wait. Call `prepare` first. */
  hides(post: PostRow | undefined, viewer: UserId | null, context: FilterContext): boolean {
    const rules = viewer === null ? undefined : this.#byUser.get(viewer);
    return rules !== undefined && post !== undefined && hidesIn(context, this.foundIn(post, viewer, rules));
  }

  /** Calls `onChange` after each change to the user's rules, until `signal` aborts. */
  watch(user: UserId, signal: AbortSignal, onChange: (position: Position) => void): void {
    if (signal.aborted) return;
    this.#changes.on(user, onChange);
    signal.addEventListener('abort', () => this.#changes.off(user, onChange));
  }

  /** Subscribers come back to a gateway that has just started before it has loaded all. */
  async prepare(viewer: UserId | null): Promise<void> {
    if (viewer === null || this.#missed === undefined) return;
    const rules = await findRules(this.#database, viewer);
    if (this.#missed !== undefined) this.#byUser.set(viewer, rules);
  }

  /** `from`: where the follower began. The read model has reached it; events that it shows already change nothing when they come again. */
  async load(from: Position): Promise<void> {
    const byUser = new LargeMap<UserId, Rules>();
    let last: UserId | undefined;
    do {
      const found = await findRulesAfter(this.#database, last);
      for (const { user_id, words, filters } of found) byUser.set(user_id, { words, filters });
      last = found.at(-1)?.user_id;
    } while (last !== undefined);
    const missed = this.#missed ?? [];
    this.#byUser = byUser;
    this.#missed = undefined;
    this.take(missed, this.#position ?? from);
  }

  take(changes: readonly Change[], end: Position): void {
    const changed = new Set<UserId>();
    for (const { event, user } of changes) {
      if (!changesMutedWords.includes(event.type) && event.type !== 'AccountDeleted') continue;
      this.#missed?.push({ event, user });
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
  const rules = await mutedWords.of(viewerId, first.pageInfo.position);
  if (isEmpty(rules) && isWanted === undefined) return first;
  const isShown = (post: PostRow) => (isWanted?.(post) ?? true) && !hidesIn(context, mutedWords.foundIn(post, viewerId, rules));
  return filterPage(first, range, read, isShown);
}
