import { setImmediate as nextTurn } from 'node:timers/promises';
import type { RecordedCommit } from '../../../../events/event-log.ts';
import { userOfStream } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import { Entry, rowOfNewPost } from '../entry.ts';
import type { IndexedHydrationCache } from '../hydration/cache.ts';
import { loadTimelineIndex } from '../memory/load.ts';
import type { TimelineIndex } from '../memory/timeline-index.ts';
import { changesTimelines } from './events.ts';
import type { Happened } from './events.ts';
import { checkNotBehind } from '../reads.ts';
import type { FollowerPorts } from './ports.ts';
import { Follower } from './subscriber.ts';

/** Events that are kept while the index loads. With more, it loads again. */
const missedEventsMax = 500_000;

/** Of those, so many are taken in before requests have a turn. */
const missedEventsPerTurn = 2_000;

/** Keeps the index up to date. It begins with what the tables hold, and then takes what the follower has passed in the meantime. */
export class FollowedIndex {
  /** Undefined while it is being loaded. */
  index: TimelineIndex | undefined;
  /** The first page that wants them puts them here. */
  facts: IndexedHydrationCache | undefined;
  /** The log has more, and the read model may have applied it a moment ago. */
  isWaiting = false;
  readonly #ports: FollowerPorts;
  readonly #follower: Follower;
  readonly #waiters = new Set<{ readonly position: Position; readonly answer: (reached: boolean) => void }>();
  /** Undefined unless it is being loaded. */
  #missed: Happened[] | undefined;
  #onDropped: (() => void) | undefined;
  #standsStill = false;

  constructor(ports: FollowerPorts, follower: Follower) {
    this.#ports = ports;
    this.#follower = follower;
  }

  /** Returns when the follower closes. */
  async keepLoaded(): Promise<void> {
    while (this.#ports.bytesMax > 0 && !this.#follower.isClosed) {
      if (this.index !== undefined) await new Promise<void>((resolve) => (this.#onDropped = resolve));
      else await this.#follower.retry('load the index of timelines', () => this.#load().finally(() => (this.#missed = undefined)));
    }
  }

  /** Does nothing if another index has taken the place of `outdated` already. */
  reload(outdated: TimelineIndex | undefined): void {
    if (this.index !== outdated) return;
    this.index = undefined;
    this.facts = undefined;
    this.#giveUpWaiters();
    this.#onDropped?.();
  }

  /** No batch comes before `work` has ended. Nobody waits for one meanwhile. */
  async standStill(work: Promise<void>): Promise<void> {
    this.#standsStill = true;
    this.#giveUpWaiters();
    await work;
    this.#standsStill = false;
  }

  #giveUpWaiters(): void {
    for (const waiter of this.#waiters) waiter.answer(false);
  }

  /** False after `timeoutMs`, or as soon as waiting is of no use. */
  waitFor(position: Position, timeoutMs: number): Promise<boolean> {
    if (this.#standsStill) return Promise.resolve(false);
    return new Promise((resolve) => {
      const waiter = { position, answer: (reached: boolean) => (this.#waiters.delete(waiter), cancel(), resolve(reached)) };
      const cancel = this.#ports.clock.after(timeoutMs, () => waiter.answer(false));
      this.#waiters.add(waiter);
    });
  }

  updateFacts(commits: readonly RecordedCommit[]): void {
    const { facts } = this;
    if (facts === undefined) return;
    const logId = this.#ports.log.id;
    for (const { commit, stream, time, events } of commits) {
      const user = userOfStream(stream);
      const hold = user && events.every((event, index) => facts.take(event, user, { logId, commit, index }, time));
      if (!hold) this.facts = undefined;
    }
  }

  /** Never rejects: pushes go on without an index. */
  async take(events: readonly Happened[], end: Position): Promise<void> {
    const { index } = this;
    if (index === undefined) {
      for (const each of events) this.#missed?.push(each);
      if (this.#missed && this.#missed.length > missedEventsMax) this.#missed = undefined;
      return;
    }
    try {
      await this.#apply(index, events, end);
    } catch (error) {
      this.#ports.logger.warn({ err: error }, 'the index of timelines could not take a batch; it is loaded again');
      this.reload(index);
    }
    for (const waiter of this.#waiters) if (index.hasReached(waiter.position)) waiter.answer(true);
  }

  async #load(): Promise<void> {
    const { log, database, bytesMax, postsBytesMax } = this.#ports;
    const follower = this.#follower;
    const from = follower.position;
    const missed: Happened[] = (this.#missed = []);
    await follower.waitForReadModel(from);
    if (follower.isClosed) return;
    const snapshot = { isolation: 'repeatable read', readOnly: true, unlimited: true } as const;
    const index = await database.transaction(snapshot, (session) =>
      loadTimelineIndex(follower.whileOpen(session), log, bytesMax, { postsBytesMax }),
    );
    if (from.commit > 0) checkNotBehind(index.position, [{ position: from }]);
    while (missed.length > 0 && !follower.isClosed) {
      await nextTurn();
      const events = missed.splice(0, missedEventsPerTurn);
      // The follows that an unlocking begins share its position.
      while (missed[0]?.position === events.at(-1)!.position) events.push(missed.shift()!);
      await this.#apply(index, events, events.at(-1)!.position);
    }
    if (follower.isClosed) return;
    if (this.#missed === undefined) throw new Error(`more than ${missedEventsMax} events came meanwhile`);
    if (follower.position.commit > 0 && !index.hasReached(follower.position)) index.position = follower.position;
    this.index = index;
    this.#tell(index);
  }

  async #apply(index: TimelineIndex, all: readonly Happened[], end: Position): Promise<void> {
    // The tables may have been ahead of the follower.
    if (index.hasReached(end)) return;
    const events = all.filter(({ event, position }) => changesTimelines.has(event.type) && !index.hasReached(position));
    const made = events.map(({ event, user, position, time, posted }) => {
      const author = posted && index.author(user);
      return author && event.type === 'PostCreated' ? rowOfNewPost(event, author, position, time) : undefined;
    });
    // Reposts, and posts of new authors. Also of those who are away: they may come back.
    const unknown = events.flatMap(({ posted }, at) => (posted && !made[at] ? posted : []));
    const read = await this.#follower.readRows(unknown, 'postsOfAllAsOf');
    for (const [at, happened] of events.entries()) {
      const { event, user, position, posted } = happened;
      if (event.type === 'PostEdited') index.edit(event, happened.time);
      if (event.type === 'PostDeleted') happened.deleted = index.entries.find(event.postId);
      if (posted === undefined) index.apply(event, user, position);
      const row = posted && (made[at] ?? read.get(posted));
      if (row === undefined) continue;
      const entry = new Entry(index.withSharedAuthor(row), posted!.repost);
      index.add(entry);
      index.addPublic(entry);
      if (!index.relations.isInactive(row.author.id) && !index.relations.limited.has(row.author.id)) happened.entry = entry;
    }
    index.shrinkTo(index.roomWithin(this.#ports.bytesMax, this.#ports.postsBytesMax));
    index.position = end;
  }

  #tell({ relations, entries, bytes: used }: TimelineIndex): void {
    const { bytesMax, logger } = this.#ports;
    const [neededMb, usedMb, givenMb] = [relations.bytes, used, bytesMax].map((bytes) => Math.ceil(bytes / 1024 ** 2));
    if (relations.bytes < bytesMax)
      logger.info({ ...relations.size, entries: entries.count, usedMb, givenMb }, 'timelines are read from memory');
    else
      logger.warn(
        { ...relations.size, neededMb, givenMb },
        'who follows whom takes all memory for timelines, so PostgreSQL gives home timelines: set --timeline-memory above what is needed',
      );
  }
}
