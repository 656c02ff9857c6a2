import type { EventLog } from '../../../../events/event-log.ts';
import type { Position } from '../../../../events/position.ts';
import { limits } from '../../../../config/limits.ts';
import type { CaughtUp } from '../../../../projections/runner/caught-up.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';
import { startOfLog } from '../../../../gateway/connections.ts';
import { apiError } from '../../../../gateway/errors.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import { comparePositions, placeOf } from '../../../../events/position.ts';
import { Entry } from '../entry.ts';
import { PostItem } from './post-item.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { Audiences } from './audiences.ts';
import { stillShows } from './timeline.ts';
import { invalidationsOf } from './invalidations.ts';
import { otherUserOf } from '../../../model/live/account-events.ts';
import type { Timeline } from './timeline.ts';
import type { DeliveryEvent } from './delivery-event.ts';
import { readSnapshot } from './snapshot.ts';
import type { Snapshot } from './snapshot.ts';
import type { TimelineReads } from '../reads.ts';
import type { ResolvedPost } from '../../../model/resolved-post.ts';

// Brings a new subscriber from its cursor into the running feed, without a gap and without a repeat.
//
//   cursor ──── missed entries ────▶ R: the position of the read model's snapshot
//                                    R ──── recent events ────▶ G: where the feed stands by then
//                                                               G ──── pushed live ────▶
//
// 1. From now on the feed records what it delivers.
// 2. One snapshot of the read model gives the followees, and the entries between the cursor and R.
// 3. Events between R and G come from the recording. If R is ahead of G, the feed skips what lies between for this subscriber.
//
// Nothing here reads the log, so a thousand clients that resume at once cost it nothing.

/** Hand-overs that read the database at the same time. Clients that resume must leave connections to other requests. */
export const catchUpsMax = 8;

/** How many events are kept for hand-overs that run. A hand-over that needs more begins again. */
export const catchUpEventsMax = 50_000;

/** Entries of the newest state that resuming clients share. Without it a thousand of them would cost a thousand executions for each entry. */
const sharedEntriesMax = 10_000;

/** What a hand-over needs of the live feed. */
export interface CatchUpServices {
  readonly log: Pick<EventLog, 'id' | 'namespace' | 'tail'>;
  readonly readModel: TimelineReads;
  readonly caughtUp: CaughtUp;
  readonly audiences: Audiences;
  /** The feed adds what it delivers to each of them. */
  readonly recordings: Set<Recording>;
  /** What the feed has delivered, or is delivering now. */
  position(): Position;
}

export class CatchUps {
  readonly #services: CatchUpServices;
  readonly #semaphore = new Semaphore(catchUpsMax);
  #newest: { readonly readAt: Position; readonly byPlace: Map<bigint, PostItem> } | undefined;

  constructor(services: CatchUpServices) {
    this.#services = services;
  }

  /** `since`: undefined means from now, which is the end of the log at this moment. Returns when the stream is part of the feed, or has ended. */
  async run(timeline: Timeline, stream: LiveStream<FeedItem>, since: Position | undefined): Promise<void> {
    const { log } = this.#services;
    const start = since ?? (await log.tail())?.position ?? startOfLog(log.id);
    while (!(await this.#hasReached(start))) {
      // A client that names a position may be wrong and is told so. "Now" is never wrong, however far the read model is behind.
      if (since !== undefined) stream.fail(apiError('NOT_CAUGHT_UP'));
      if (stream.ended) return;
    }
    await this.#semaphore.run(async () => {
      while (!stream.ended && !(await this.#try(timeline, stream, start)));
    });
  }

  /** False: begin again. */
  async #try(timeline: Timeline, stream: LiveStream<FeedItem>, start: Position): Promise<boolean> {
    const { readModel, recordings, position } = this.#services;
    const from = position();
    const recording = new Recording();
    recordings.add(recording);
    try {
      const snapshot = await readSnapshot(readModel, (post, readAt) => this.#postOf(post, readAt), timeline, start);
      const readAt = snapshot.position ?? { ...start, commit: 0, index: 0 };
      if (isAfter(from, readAt) || isAfter(start, readAt)) {
        // The read model had been there. While a replay swaps it, it can be a moment behind.
        if (!(await this.#hasReached(later(from, start)))) stream.fail(apiError('NOT_CAUGHT_UP'));
        return false;
      }
      if (stream.ended) return true;
      if (snapshot.missed.length > limits.resumeEntriesMax) {
        stream.fail(apiError('CURSOR_TOO_OLD'));
        return true;
      }
      return this.#join(timeline, stream, later(readAt, start), snapshot, recording);
    } finally {
      recordings.delete(recording);
    }
  }

  /** Nothing waits in here, so that the feed stands still. `readAt`: the subscriber has what the snapshot says up to there. */
  #join(timeline: Timeline, stream: LiveStream<FeedItem>, readAt: Position, { view, missed }: Snapshot, recording: Recording): boolean {
    const { audiences, log, position } = this.#services;
    const delivered = recording.events?.filter((event) => isAfter(event.position, readAt));
    if (delivered === undefined) return false;
    const joined = new Audiences();
    joined.join(timeline, stream, readAt, view);
    let upToNow = [...missed];
    for (const event of delivered) {
      for (const [item] of joined.deliveriesOf(event, log.namespace)) upToNow.push(item);
      const other = otherUserOf(event.event);
      if (other === undefined || (event.user !== timeline.viewerId && other !== timeline.viewerId)) continue;
      upToNow = upToNow.filter((item) => stillShows(joined.find(timeline)!, item));
    }
    const invalidations = invalidationsOf(delivered);
    if (invalidations !== undefined) for (const item of upToNow) item.invalidate?.(invalidations);
    audiences.join(timeline, stream, later(readAt, position()), joined.find(timeline)!.view);
    stream.begin(upToNow);
    return true;
  }

  /** The entry of a row that a hand-over read at `readAt`. Clients that resume at the same state share it. */
  #postOf({ row, mentionedIds }: ResolvedPost, readAt: Position): PostItem {
    if (this.#newest === undefined || comparePositions(readAt, this.#newest.readAt) > 0) this.#newest = { readAt, byPlace: new Map() };
    const shared = comparePositions(readAt, this.#newest.readAt) === 0 ? this.#newest.byPlace : undefined;
    const position = row.entry?.position ?? row.position;
    const place = placeOf(position);
    const known = shared?.get(place);
    if (known !== undefined) return known;
    const by = row.entry?.repostedBy;
    // The query has found that it shows, as a repost does that came long after its post.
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

/** What the feed has delivered since a hand-over began. */
export class Recording {
  /** Undefined when there were too many: begin again. */
  events: DeliveryEvent[] | undefined = [];

  add(delivered: readonly DeliveryEvent[]): void {
    for (const event of delivered) this.events?.push(event);
    if (this.events && this.events.length > catchUpEventsMax) this.events = undefined;
  }
}
