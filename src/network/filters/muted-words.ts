import type { DomainEvent } from '../../events/event-types.ts';
import type { UserId } from '../../events/ids.ts';
import { comparePositions } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import { LargeMap } from '../large-collections.ts';
import type { Connection } from '../../gateway/connections.ts';
import { limits } from '../../limits.ts';
import type { PageRange } from '../../projections/pages.ts';
import type { Session } from '../../projections/postgres/database.ts';
import type { PostRow } from '../rows.ts';
import { changesMutedWords } from './events.ts';
import { patternOf, patternOfPost } from './patterns.ts';
import { findMutedWords, findMutedWordsAfter } from './queries.ts';
import type { MutedWord } from './queries.ts';

interface Change {
  readonly event: DomainEvent;
  readonly user: UserId;
}

const none: readonly MutedWord[] = [];

/** Posts whose patterns are kept, since many read the same few. */
const patternsMax = 5_000;

/** Everybody's muted words, kept up to date by the follower of the log. So who mutes none costs a page or a push one look into a map. */
export class MutedWords {
  readonly #database: Session;
  readonly #patterns = new Map<string, string>();
  #byUser = new LargeMap<UserId, readonly MutedWord[]>();
  #position: Position | undefined;
  /** What the follower has brought so far; undefined once all is loaded. */
  #missed: Change[] | undefined = [];

  constructor(database: Session) {
    this.#database = database;
  }

  /** No older than `position`, which the read model has reached. Where memory is behind, that is asked. */
  of(viewer: UserId | null, position?: Position): readonly MutedWord[] | Promise<readonly MutedWord[]> {
    if (viewer === null) return none;
    const isCurrent = this.#missed === undefined && (position === undefined || comparePositions(this.#position!, position) >= 0);
    return isCurrent ? (this.#byUser.get(viewer) ?? none) : findMutedWords(this.#database, viewer);
  }

  /** Those of `words` that the post has. One's own posts have none. */
  foundIn(post: PostRow, viewer: UserId | null, words: readonly MutedWord[]): readonly MutedWord[] {
    if (words.length === 0 || post.author.id === viewer) return none;
    if (this.#patterns.size >= patternsMax) this.#patterns.clear();
    const version = post.edited ? `${post.id} ${post.edited.count}` : post.id;
    const written = this.#patterns.get(version) ?? patternOfPost(post);
    this.#patterns.set(version, written);
    return words.filter(({ pattern }) => written.includes(pattern));
  }

  /** For pushes, which cannot wait. Call `prepare` first. */
  hides(post: PostRow | undefined, viewer: UserId | null): boolean {
    const words = viewer === null ? undefined : this.#byUser.get(viewer);
    return words !== undefined && post !== undefined && this.foundIn(post, viewer, words).length > 0;
  }

  /** Subscribers come back to a gateway that has just started before it has loaded all. */
  async prepare(viewer: UserId | null): Promise<void> {
    if (viewer === null || this.#missed === undefined) return;
    const words = await findMutedWords(this.#database, viewer);
    if (this.#missed !== undefined) this.#byUser.set(viewer, words);
  }

  /** `from`: where the follower began. The read model has reached it; events that it shows already change nothing when they come again. */
  async load(from: Position): Promise<void> {
    const byUser = new LargeMap<UserId, readonly MutedWord[]>();
    let last: UserId | undefined;
    do {
      const found = await findMutedWordsAfter(this.#database, last);
      for (const { user_id, words } of found) byUser.set(user_id, words);
      last = found.at(-1)?.user_id;
    } while (last !== undefined);
    const missed = this.#missed ?? [];
    this.#byUser = byUser;
    this.#missed = undefined;
    this.take(missed, this.#position ?? from);
  }

  take(changes: readonly Change[], end: Position): void {
    for (const { event, user } of changes) {
      if (!changesMutedWords.includes(event.type) && event.type !== 'AccountDeleted') continue;
      this.#missed?.push({ event, user });
      const words = wordsAfter(event, this.#byUser.get(user) ?? none);
      if (words.length > 0) this.#byUser.set(user, words);
      else this.#byUser.delete(user);
    }
    this.#position = end;
  }
}

function wordsAfter(event: DomainEvent, before: readonly MutedWord[]): readonly MutedWord[] {
  if (event.type !== 'WordMuted' && event.type !== 'WordUnmuted') return none;
  const pattern = patternOf(event.word);
  const others = before.filter((each) => each.pattern !== pattern);
  return event.type === 'WordMuted' ? [{ word: event.word, pattern }, ...others] : others;
}

interface Reader {
  readonly viewerId: UserId | null;
  readonly services: { readonly mutedWords: MutedWords };
}

type Posts = Connection<PostRow>;

/** Further reads to fill one page. Then it stays short, and its cursor stands behind all that was looked at. */
const refillsMax = 10;

/** A page without the posts that have a muted word of the viewer. Those behind it move up. */
export async function withoutMutedWords(context: Reader, range: PageRange, read: (range: PageRange) => Promise<Posts>): Promise<Posts> {
  const { viewerId, services } = context;
  const first = await read(range);
  const words = await services.mutedWords.of(viewerId, first.pageInfo.position);
  if (words.length === 0 || first.edges.length === 0) return first;

  const forwards = range.take === 'first';
  const inOrder = (edges: Posts['edges']) => (forwards ? edges : edges.toReversed());
  const goesOn = ({ pageInfo }: Posts) => (forwards ? pageInfo.hasNextPage : pageInfo.hasPreviousPage);
  const wanted = ({ edges }: Posts) => inOrder(edges).filter(({ node }) => services.mutedWords.foundIn(node, viewerId, words).length === 0);

  const found = wanted(first);
  let page = first;
  for (let refills = 0; found.length < range.count && goesOn(page) && refills < refillsMax; refills += 1) {
    const { entry, position } = inOrder(page.edges).at(-1)!.node;
    const count = refills === 0 ? limits.pageSizeDefault : limits.pageSizeMax;
    page = await read({ ...range, count, [forwards ? 'after' : 'before']: entry?.position ?? position });
    found.push(...wanted(page));
  }

  const kept = found.slice(0, range.count);
  const more = found.length > kept.length || goesOn(page);
  const near = kept[0]?.cursor ?? null;
  const far = (more && kept.length < range.count ? inOrder(page.edges) : kept).at(-1)?.cursor ?? null;
  const ends = forwards
    ? { startCursor: near, endCursor: far, hasNextPage: more }
    : { startCursor: far, endCursor: near, hasPreviousPage: more };
  return { edges: inOrder(kept), pageInfo: { ...first.pageInfo, ...ends } };
}
