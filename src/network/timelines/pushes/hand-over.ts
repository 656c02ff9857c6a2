import type { EventLog } from '../../../events/event-log.ts';
import { comparePositions } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';
import { limits } from '../../../limits.ts';
import type { ReadModel } from '../../read-model.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';
import { Semaphore } from '../../../semaphore.ts';
import { startOfLog } from '../../../gateway/connections.ts';
import { apiError } from '../../../gateway/errors.ts';
import { Audiences, stillShows } from './audiences.ts';
import type { Timeline } from './audiences.ts';
import type { Entries } from './entries/entries.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import type { FeedItem } from '../../../gateway/live/pushed.ts';
import type { RecentEvents, Recording } from './recent-events.ts';
import { readSnapshot } from './snapshots.ts';
import type { Snapshot } from './snapshots.ts';
import { takenBackBy } from './entries/taken-back.ts';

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
export const handOversMax = 8;

/** What a hand-over needs of the live feed. */
export interface HandOverServices {
  readonly log: Pick<EventLog, 'id' | 'namespace' | 'tail'>;
  readonly readModel: ReadModel;
  readonly caughtUp: CaughtUp;
  readonly audiences: Audiences;
  readonly recent: RecentEvents;
  readonly entries: Entries;
  /** What the feed has delivered, or is delivering now. */
  position(): Position;
}

export class HandOvers {
  readonly #services: HandOverServices;
  readonly #semaphore = new Semaphore(handOversMax);

  constructor(services: HandOverServices) {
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
    const { readModel, recent, entries, position } = this.#services;
    const from = position();
    const recording = recent.record();
    try {
      const snapshot = await readSnapshot(readModel, entries, timeline, start);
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
      recording.stop();
    }
  }

  /** Nothing waits in here, so that the feed stands still. `readAt`: the subscriber has what the snapshot says up to there. */
  #join(timeline: Timeline, stream: LiveStream<FeedItem>, readAt: Position, { view, missed }: Snapshot, recording: Recording): boolean {
    const { audiences, log, position } = this.#services;
    const delivered = recording.events()?.filter((event) => isAfter(event.position, readAt));
    if (delivered === undefined) return false;
    const joined = new Audiences();
    joined.join(timeline, stream, readAt, view);
    let upToNow = [...missed];
    for (const event of delivered) {
      for (const [item] of joined.pushesOf(event, log.namespace)) upToNow.push(item);
      if (event.kind !== 'related' || (event.from !== timeline.viewerId && event.to !== timeline.viewerId)) continue;
      upToNow = upToNow.filter((item) => stillShows(joined.find(timeline)!, item, log.namespace));
    }
    const taken = takenBackBy(delivered);
    if (taken !== undefined) for (const item of upToNow) item.heed?.(taken);
    audiences.join(timeline, stream, later(readAt, position()), joined.find(timeline)!.view);
    stream.begin(upToNow);
    return true;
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
