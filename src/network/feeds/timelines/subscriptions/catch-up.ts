import type { EventLog } from '../../../../events/event-log.ts';
import { limits } from '../../../../config/limits.ts';
import type { CaughtUp } from '../../../../projections/runner/caught-up.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';
import { startOfLog } from '../../../../gateway/connections.ts';
import { apiError } from '../../../../gateway/errors.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import { comparePositions, formatPosition, packPosition, type Position } from '../../../../events/position.ts';
import { Entry } from '../entry.ts';
import { PostItem } from './post-item.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { Audiences } from './audiences.ts';
import { stillShows, type Timeline } from './timeline.ts';
import { collectInvalidations } from './invalidations.ts';
import { changesManagers, otherUserOf } from '../../../model/live/account-events.ts';
import type { DeliveryEvent } from './delivery-event.ts';
import { readSnapshot, type Snapshot } from './snapshot.ts';
import type { TimelineReads } from '../reads.ts';
import type { ResolvedPost } from '../../../model/rows/resolved-post.ts';

// Takes a new subscriber from its cursor to the live feed, without gaps or duplicates.
//
//   cursor ──── missed entries ────▶ R: the position of the read model's snapshot
//                                    R ──── recent events ────▶ G: the feed's position by then
//                                                               G ──── live events ────▶
//
// 1. The feed starts recording the events that it delivers.
// 2. One snapshot of the read model supplies the followees, and the entries between the cursor and R.
// 3. Events between R and G come from the recording. If R is ahead of G, the feed skips the events in between for this subscriber.
//
// Nothing here reads events from the log, so a thousand clients can resume at once without loading it.

/** The limit on concurrent catch-ups, so that resuming clients leave database connections for other requests. */
export const catchUpsMax = 8;

/** How many events are recorded during a catch-up. If more arrive, it restarts. */
export const catchUpEventsMax = 50_000;

/** How many entries resuming clients share. Without sharing, a thousand clients would cost a thousand executions per entry. */
const sharedEntriesMax = 10_000;

export interface CatchUpServices {
  readonly log: Pick<EventLog, 'id' | 'namespace' | 'tail'>;
  readonly readModel: TimelineReads;
  readonly caughtUp: CaughtUp;
  readonly audiences: Audiences;
  /** The feed adds each delivered event to all of these recordings. */
  readonly recordings: Set<Recording>;
  /** The last event that the feed has delivered, or is delivering. */
  position(): Position;
}

export class CatchUps {
  readonly #services: CatchUpServices;
  readonly #semaphore = new Semaphore(catchUpsMax);
  #newest: { readonly readAt: Position; readonly byPlace: Map<bigint, PostItem> } | undefined;

  constructor(services: CatchUpServices) {
    this.#services = services;
  }

  /** Without `since`, the stream starts at the current end of the log. Resolves when the stream has joined the feed, or has ended. */
  async run(timeline: Timeline, stream: LiveStream<FeedItem>, since: Position | undefined): Promise<void> {
    const { log } = this.#services;
    const start = since ?? (await log.tail())?.position ?? startOfLog(log.id);
    while (!(await this.#hasReached(start))) {
      // A client's position may be invalid, so it times out. The end of the log is always valid, however far the read model lags.
      if (since !== undefined) stream.fail(apiError('NOT_CAUGHT_UP'));
      if (stream.ended) return;
    }
    await this.#semaphore.run(async () => {
      while (!stream.ended && !(await this.#attempt(timeline, stream, start)));
    });
  }

  /** Returns false if the catch-up must restart. */
  async #attempt(timeline: Timeline, stream: LiveStream<FeedItem>, start: Position): Promise<boolean> {
    const { readModel, recordings, position } = this.#services;
    const from = position();
    const recording = new Recording();
    recordings.add(recording);
    try {
      const snapshot = await readSnapshot(readModel, (post, readAt) => this.#toSharedItem(post, readAt), timeline, start);
      const readAt = snapshot.position ?? { ...start, commit: 0, index: 0 };
      if (isAfter(from, readAt) || isAfter(start, readAt)) {
        // The read model can briefly move backwards when a replay replaces its tables.
        if (!(await this.#hasReached(later(from, start)))) stream.fail(apiError('NOT_CAUGHT_UP'));
        return false;
      }
      if (stream.ended) return true;
      if (snapshot.missed.length > limits.resumeEntriesMax) {
        stream.fail(apiError('CURSOR_TOO_OLD'));
        return true;
      }
      return this.#join(timeline, stream, { start, readAt: later(readAt, start) }, snapshot, recording);
    } finally {
      recordings.delete(recording);
    }
  }

  /** Synchronous, so that the feed cannot advance meanwhile. The snapshot covers everything up to `readAt`. */
  #join(
    timeline: Timeline,
    stream: LiveStream<FeedItem>,
    { start, readAt }: Record<'start' | 'readAt', Position>,
    { view, missed }: Snapshot,
    recording: Recording,
  ): boolean {
    const { audiences, log, position } = this.#services;
    const delivered = recording.events?.filter((event) => isAfter(event.position, readAt));
    if (delivered === undefined) return false;
    const joined = new Audiences();
    joined.join(timeline, stream, readAt, view);
    let backlog = [...missed];
    for (const event of delivered) {
      for (const [item] of joined.route(event, log.namespace)) backlog.push(item);
      const other = changesManagers(event.event) ? event.event.userId : otherUserOf(event.event);
      const concernsViewer = other !== undefined && (event.user === timeline.viewerId || other === timeline.viewerId);
      const locksOwner = event.event.type === 'AccountLocked' && view.owners.has(event.user);
      if (concernsViewer || locksOwner) backlog = backlog.filter((item) => stillShows(joined.find(timeline)!, item));
    }
    const invalidations = collectInvalidations(delivered);
    if (invalidations !== undefined) for (const item of backlog) item.invalidate?.(invalidations);
    audiences.join(timeline, stream, later(readAt, position()), joined.find(timeline)!.view);
    stream.begin(backlog, formatPosition(start));
    return true;
  }

  /** Clients whose snapshots have the same position share their items. */
  #toSharedItem({ row, mentionedIds }: ResolvedPost, readAt: Position): PostItem {
    if (this.#newest === undefined || comparePositions(readAt, this.#newest.readAt) > 0) this.#newest = { readAt, byPlace: new Map() };
    const shared = comparePositions(readAt, this.#newest.readAt) === 0 ? this.#newest.byPlace : undefined;
    const position = row.entry?.position ?? row.position;
    const place = packPosition(position);
    const cached = shared?.get(place);
    if (cached !== undefined) return cached;
    const by = row.entry?.repostedBy;
    // The query has already selected this repost. `Infinity` keeps the rule about recent originals from dropping it.
    const entry = new Entry(row, by ? { by, at: Infinity } : null, mentionedIds);
    const post = new PostItem(entry, entry);
    if (shared !== undefined && shared.size < sharedEntriesMax) shared.set(place, post);
    return post;
  }

  async #hasReached(position: Position): Promise<boolean> {
    return position.commit === 0 || (await this.#services.caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs));
  }
}

function later(a: Position, b: Position): Position {
  return comparePositions(a, b) >= 0 ? a : b;
}

function isAfter(a: Position, b: Position): boolean {
  return comparePositions(a, b) > 0;
}

/** The events that the feed has delivered since a catch-up began. */
export class Recording {
  /** Undefined after an overflow. */
  events: DeliveryEvent[] | undefined = [];

  add(delivered: readonly DeliveryEvent[]): void {
    for (const event of delivered) this.events?.push(event);
    if (this.events && this.events.length > catchUpEventsMax) this.events = undefined;
  }
}
