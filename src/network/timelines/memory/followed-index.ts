import type { Clock } from '../../../clock.ts';
import { LogCorrupt, LogEndLost } from '../../../events/event-log.ts';
import type { EventLog, RecordedCommit } from '../../../events/event-log.ts';
import type { EventType } from '../../../events/event-types.ts';
import { userOfStream } from '../../../events/ids.ts';
import { comparePositions, lastPositionOf } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';
import { limits } from '../../../limits.ts';
import type { Logger } from '../../../logger.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { ReadModel } from '../../read-model.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';
import { Entries } from '../pushes/entries/entries.ts';
import { PostEntry } from '../pushes/entries/post-entry.ts';
import { createRetry } from '../../../gateway/live/retry.ts';
import type { Retry } from '../../../gateway/live/retry.ts';
import type { TimelineIndex, IndexedEvent } from './timeline-index.ts';
import { loadTimelineIndex } from './load.ts';
import type { LoadedIndex } from './load.ts';

export interface TimelineIndexPorts {
  readonly log: EventLog;
  readonly database: Database;
  readonly readModel: ReadModel;
  readonly caughtUp: CaughtUp;
  /** Room for the index. */
  readonly bytesMax: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface Waiter {
  readonly position: Position;
  readonly answer: (reached: boolean) => void;
}

const changesHomes: ReadonlySet<EventType> = new Set([
  ...(['PostCreated', 'PostDeleted', 'PostReposted', 'RepostUndone', 'ProfileChanged'] as const),
  ...(['UserFollowed', 'UserUnfollowed', 'UserBlocked', 'UserUnblocked', 'UserMuted', 'UserUnmuted'] as const),
  ...(['AccountSuspended', 'AccountRestored', 'AccountDeleted'] as const),
]);

/**
 * An index that follows the log, a moment behind the read model: so everything in it can be read there too. It begins with what the tables hold, and does so
 * again when following fails.
 */
export class FollowedIndex {
  readonly #ports: TimelineIndexPorts;
  readonly #closing = new AbortController();
  readonly #retry: Retry;
  readonly #entries: Entries;
  readonly #following: Promise<void>;
  readonly #waiters = new Set<Waiter>();
  #loaded: LoadedIndex | undefined;
  #restart = new AbortController();

  constructor(ports: TimelineIndexPorts) {
    this.#ports = ports;
    this.#retry = createRetry({ ...ports, signal: this.#closing.signal, who: 'the index of timelines' });
    const { readModel } = ports;
    // The relations say who is away, and may hear of a return later.
    this.#entries = new Entries({ ...readModel, postsAsOf: readModel.postsOfAllAsOf }, this.#retry);
    this.#following = ports.bytesMax === 0 ? Promise.resolve() : this.#follow();
  }

  /** Undefined while it is being loaded. */
  get current(): { readonly index: TimelineIndex; readonly position: Position; readonly generation: string } | undefined {
    const { position, generation } = this.#loaded ?? {};
    return position && generation !== undefined ? { index: this.#loaded!.index, position, generation } : undefined;
  }

  /** False after `timeoutMs`. */
  waitFor(position: Position, timeoutMs: number): Promise<boolean> {
    return new Promise((resolve) => {
      const waiter = { position, answer: (reached: boolean) => (this.#waiters.delete(waiter), cancel(), resolve(reached)) };
      const cancel = this.#ports.clock.after(timeoutMs, () => waiter.answer(false));
      this.#waiters.add(waiter);
    });
  }

  /** The tables are others than those that it was loaded from. */
  reload(): void {
    this.#loaded = undefined;
    this.#restart.abort();
  }

  async close(): Promise<void> {
    this.#closing.abort();
    this.#restart.abort();
    await this.#following;
  }

  /** Without it PostgreSQL answers, so a damaged log ends it for good. */
  async #follow(): Promise<void> {
    let isDamaged = false;
    while (!isDamaged && !this.#closing.signal.aborted) {
      await this.#retry('follow the log', () =>
        this.#run().catch((error: unknown) => {
          this.#loaded = undefined;
          if (!(error instanceof LogCorrupt) || error instanceof LogEndLost) throw error;
          isDamaged = true;
        }),
      );
    }
  }

  /** Returns when it has to be loaded again, or closes. */
  async #run(): Promise<void> {
    const { log, database, bytesMax } = this.#ports;
    this.#restart = new AbortController();
    const snapshot = { isolation: 'repeatable read', readOnly: true, unlimited: true } as const;
    const loaded = await database.transaction(snapshot, (session) => loadTimelineIndex(session, log, bytesMax));
    this.#loaded = loaded;
    this.#tell(loaded.index);
    const signal = AbortSignal.any([this.#closing.signal, this.#restart.signal]);
    for await (const commits of log.subscribe(loaded.position ?? 'start', signal)) {
      await this.#take(loaded.index, commits);
      if (signal.aborted) break;
      this.#reached(loaded, lastPositionOf(log.id, commits.at(-1)!));
    }
    this.#loaded = undefined;
    if (!signal.aborted) throw new Error('the subscription of the log ended');
  }

  #tell({ relations, entries }: TimelineIndex): void {
    const { bytesMax, logger } = this.#ports;
    const [neededMb, givenMb] = [relations.bytes, bytesMax].map((bytes) => Math.ceil(bytes / 1024 ** 2));
    if (relations.bytes < bytesMax) logger.debug({ ...relations.size, entries: entries.count }, 'timelines are read from memory');
    else
      logger.warn(
        { ...relations.size, neededMb, givenMb },
        'who follows whom takes all memory for timelines, so PostgreSQL gives home timelines: set --timeline-memory above what is needed',
      );
  }

  async #take(index: TimelineIndex, commits: readonly RecordedCommit[]): Promise<void> {
    const { log, bytesMax } = this.#ports;
    const events = eventsOf(log, commits);
    if (events.length === 0) return;
    await this.#reach(lastPositionOf(log.id, commits.at(-1)!));
    for (const found of events) if (found.event.type === 'PostCreated') found.entry?.fill(index.rowOf(found.event, found));
    await this.#entries.load(events.flatMap(({ entry }) => entry ?? []));
    if (this.#closing.signal.aborted) return;
    for (const found of events) {
      if (found.entry?.row) found.entry.row = index.withSharedAuthor(found.entry.row);
      index.apply(found);
    }
    index.shrinkTo(bytesMax);
  }

  async #reach(position: Position): Promise<void> {
    const { caughtUp } = this.#ports;
    while (!this.#closing.signal.aborted && !(await caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs, true)));
  }

  #reached(loaded: LoadedIndex, position: Position): void {
    this.#loaded = { ...loaded, position };
    for (const waiter of this.#waiters) if (comparePositions(position, waiter.position) >= 0) waiter.answer(true);
  }
}

function eventsOf(log: Pick<EventLog, 'id'>, commits: readonly RecordedCommit[]): IndexedEvent[] {
  const found: IndexedEvent[] = [];
  for (const { commit, stream, time, events } of commits) {
    const user = userOfStream(stream);
    if (user === undefined) continue;
    for (const [index, event] of events.entries()) {
      if (!changesHomes.has(event.type)) continue;
      const position = { logId: log.id, commit, index };
      const entry =
        event.type === 'PostCreated'
          ? new PostEntry(event.postId, user, position)
          : event.type === 'PostReposted'
            ? new PostEntry(event.postId, user, position, { repost: { by: user, at: time } })
            : undefined;
      found.push({ event, user, position, time, ...(entry && { entry }) });
    }
  }
  return found;
}
