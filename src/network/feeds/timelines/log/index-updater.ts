import { setImmediate as nextTurn } from 'node:timers/promises';
import type { RecordedCommit } from '../../../../events/event-log.ts';
import { streamOwner } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import { Entry, type EntryRef } from '../entry.ts';
import { toNewPostRow } from '../../../content/posts/new-row.ts';
import type { IndexedHydrationCache } from '../hydration/cache.ts';
import { loadTimelineIndex } from '../memory/load.ts';
import type { TimelineIndex } from '../memory/timeline-index.ts';
import type { EnrichedEvent } from './events.ts';
import { checkNotBehind } from '../reads.ts';
import type { TimelinePorts } from './ports.ts';
import type { RetryingReader } from './retrying-reader.ts';
import { noMentions, type ResolvedPost } from '../../../model/rows/resolved-post.ts';
import { mentionedKeys } from '../../../content/posts/details.ts';
import type { PostContent } from '../../../content/posts/events.ts';

/** The most events that are buffered while the index loads. If more arrive, loading restarts. */
const bufferedEventsMax = 500_000;

/** How many buffered events are applied before yielding to requests. */
const bufferedEventsPerTurn = 2_000;

/** Keeps the index up to date. It loads a snapshot of the tables, applies the events that arrived meanwhile, and then applies each new batch. */
export class IndexUpdater {
  /** Undefined while it is being loaded. */
  index: TimelineIndex | undefined;
  /** Created by the first request that needs it. */
  cache: IndexedHydrationCache | undefined;
  /** True while a batch waits for the read model. The read model may already have applied it, without this gateway knowing yet. */
  isWaiting = false;
  readonly #ports: TimelinePorts;
  readonly #reader: RetryingReader;
  readonly #logPosition: () => Position;
  readonly #waiters = new Set<{ readonly position: Position; readonly settle: (reached: boolean) => void }>();
  /** Events that arrived while the index loads. Undefined at other times. */
  #buffered: EnrichedEvent[] | undefined;
  #onDiscarded: (() => void) | undefined;
  #isPaused = false;

  constructor(ports: TimelinePorts, reader: RetryingReader, logPosition: () => Position) {
    this.#ports = ports;
    this.#reader = reader;
    this.#logPosition = logPosition;
  }

  /** Returns when the subscriber closes. */
  async keepLoaded(): Promise<void> {
    while (this.#ports.indexBytesMax > 0 && !this.#reader.isClosed) {
      if (this.index !== undefined) await new Promise<void>((resolve) => (this.#onDiscarded = resolve));
      else await this.#reader.retry('load the timeline index', () => this.#load().finally(() => (this.#buffered = undefined)));
    }
  }

  /** Discards the index, which makes `keepLoaded` load a new one. Does nothing if `outdated` has already been replaced. */
  discard(outdated: TimelineIndex | undefined): void {
    if (this.index !== outdated) return;
    this.index = undefined;
    this.cache = undefined;
    this.#releaseWaiters();
    this.#onDiscarded?.();
  }

  /** No batch will arrive until `work` finishes, so pages do not wait for one. */
  async pauseUntil(work: Promise<void>): Promise<void> {
    this.#isPaused = true;
    this.#releaseWaiters();
    await work;
    this.#isPaused = false;
  }

  #releaseWaiters(): void {
    for (const waiter of this.#waiters) waiter.settle(false);
  }

  /** Resolves to false after `timeoutMs`, or as soon as the index is paused or discarded. */
  waitFor(position: Position, timeoutMs: number): Promise<boolean> {
    if (this.#isPaused) return Promise.resolve(false);
    return new Promise((resolve) => {
      const waiter = { position, settle: (reached: boolean) => (this.#waiters.delete(waiter), cancel(), resolve(reached)) };
      const cancel = this.#ports.clock.after(timeoutMs, () => waiter.settle(false));
      this.#waiters.add(waiter);
    });
  }

  updateCache(commits: readonly RecordedCommit[]): void {
    const { cache } = this;
    if (cache === undefined) return;
    const logId = this.#ports.log.id;
    const mayChangeRows = this.#ports.eventsAffecting.cache;
    for (const { commit, stream, time, events } of commits) {
      const user = streamOwner(stream);
      const isValid =
        user && events.every((event, index) => cache.apply(event, user, { logId, commit, index }, time) || !mayChangeRows.has(event.type));
      if (!isValid) this.cache = undefined;
    }
  }

  /** Never rejects, because subscriptions work without an index. */
  async apply(events: readonly EnrichedEvent[], end: Position): Promise<void> {
    const { index } = this;
    if (index === undefined) {
      for (const each of events) this.#buffered?.push(each);
      if (this.#buffered && this.#buffered.length > bufferedEventsMax) this.#buffered = undefined;
      return;
    }
    try {
      await this.#applyTo(index, events, end);
    } catch (error) {
      this.#ports.logger.warn({ err: error }, 'could not apply a batch to the timeline index; reloading it');
      this.discard(index);
    }
    for (const waiter of this.#waiters) if (index.hasReached(waiter.position)) waiter.settle(true);
  }

  async #load(): Promise<void> {
    const { log, database, indexBytesMax, postsBytesMax } = this.#ports;
    const reader = this.#reader;
    const from = this.#logPosition();
    const buffered: EnrichedEvent[] = (this.#buffered = []);
    await reader.waitForReadModel(from);
    if (reader.isClosed) return;
    const snapshot = { isolation: 'repeatable read', readOnly: true, noTimeout: true } as const;
    const index = await database.transaction(snapshot, (db) =>
      loadTimelineIndex(reader.whileOpen(db), log, indexBytesMax, { postsBytesMax }),
    );
    if (from.commit > 0) checkNotBehind(index.position, [{ position: from }]);
    while (buffered.length > 0 && !reader.isClosed) {
      await nextTurn();
      const events = buffered.splice(0, bufferedEventsPerTurn);
      // Unlocking an account starts several follows at one position. They must be applied together.
      while (buffered[0]?.position === events.at(-1)!.position) events.push(buffered.shift()!);
      await this.#applyTo(index, events, events.at(-1)!.position);
    }
    if (reader.isClosed) return;
    if (this.#buffered === undefined) throw new Error(`more than ${bufferedEventsMax} events arrived while the timeline index was loading`);
    if (this.#logPosition().commit > 0 && !index.hasReached(this.#logPosition())) index.position = this.#logPosition();
    this.index = index;
    this.#logLoaded(index);
  }

  async #applyTo(index: TimelineIndex, all: readonly EnrichedEvent[], end: Position): Promise<void> {
    // The tables may have been ahead of the subscriber.
    if (index.hasReached(end)) return;
    const events = all.filter(
      ({ event, position }) => this.#ports.eventsAffecting.timelines.has(event.type) && !index.hasReached(position),
    );
    const posts = await this.#loadPosts(events, index);
    const restorations = events.flatMap(({ event, position }) => (event.type === 'PostRestored' ? { postId: event.postId, position } : []));
    if (restorations.length > 0) await this.#restore(index, restorations);
    for (const [at, enriched] of events.entries()) {
      const { event, user, position, posted } = enriched;
      const post = posts[at];
      if (event.type === 'PostEdited') index.edit(event, enriched.time, post);
      if (event.type === 'PostCreated') enriched.hasFollowersToNotify = index.relations.mayHaveFollowersToNotify(event, user);
      if (event.type === 'PostCreated' && event.details?.channel) index.addChannelAuthor(user);
      if (event.type === 'PostDeleted') enriched.deleted = index.entries.find(event.postId);
      if (posted === undefined) index.apply(event, user, position);
      if (posted === undefined || post === undefined) continue;
      const { row, mentionedIds } = post;
      const entry = new Entry(index.withSharedAuthor(row), posted.repost, mentionedIds);
      index.add(entry);
      index.addPublic(entry);
      if (index.relations.stateOf(row.author.id) === 'active' && !index.relations.isInactive(entry.ownerId)) enriched.entry = entry;
    }
    index.shrinkTo(index.memoryLimit(this.#ports.indexBytesMax, this.#ports.postsBytesMax));
    index.position = end;
  }

  #restore(index: TimelineIndex, restorations: readonly Pick<EntryRef, 'postId' | 'position'>[]): Promise<void> {
    return this.#reader.retry('read the restored posts of a batch', async () => {
      const { position, entries } = await this.#ports.readModel.restoredEntries(restorations.map(({ postId }) => postId));
      checkNotBehind(position, restorations);
      for (const entry of entries) index.restore(entry);
    });
  }

  /** For each event, the post that the index needs to apply it. Posts of suspended authors are included, because they may be restored. */
  async #loadPosts(events: readonly EnrichedEvent[], index: TimelineIndex): Promise<(ResolvedPost | undefined)[]> {
    const built = events.map((each) => buildPost(each, index));
    const toRead = events.map((each, at) => (built[at] ? undefined : postToRead(each)));
    const read = await this.#reader.readRows(
      toRead.filter((each) => each !== undefined),
      'postsToIndex',
    );
    return toRead.map((each, at) => (each ? read.get(each) : built[at]));
  }

  #logLoaded({ relations, entries, bytes: used }: TimelineIndex): void {
    const { indexBytesMax, logger } = this.#ports;
    const [neededMb, usedMb, givenMb] = [relations.bytes, used, indexBytesMax].map((bytes) => Math.ceil(bytes / 1024 ** 2));
    if (relations.bytes < indexBytesMax)
      logger.info({ ...relations.size, entries: entries.count, usedMb, givenMb }, 'timelines are read from memory');
    else
      logger.warn(
        { ...relations.size, neededMb, givenMb },
        'the follow graph fills the timeline memory, so home timelines are read from PostgreSQL; set --timeline-memory above neededMb',
      );
  }
}

/** Most new posts need no query: the index has their author, and they contain no handle to resolve. */
function buildPost({ event, user, position, time, posted }: EnrichedEvent, index: TimelineIndex): ResolvedPost | undefined {
  if (posted === undefined || event.type !== 'PostCreated' || hasHandles(event)) return undefined;
  const author = index.author(user);
  return author && { row: toNewPostRow(event, author, position, time), mentionedIds: noMentions };
}

function postToRead({ event, user, position, posted }: EnrichedEvent): EntryRef | undefined {
  return event.type === 'PostEdited' && hasHandles(event) ? { postId: event.postId, ownerId: user, position, repost: null } : posted;
}

function hasHandles(post: PostContent): boolean {
  return mentionedKeys(post).length > 0;
}
