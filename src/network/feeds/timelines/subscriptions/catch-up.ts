import type { EventLog } from '../../../../events/event-log.ts';
import type { Position } from '../../../../events/position.ts';
import { limits } from '../../../../config/limits.ts';
import type { CaughtUp } from '../../../../projections/runner/caught-up.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';
import { startOfLog } from '../../../../gateway/connections.ts';
import { apiError } from '../../../../gateway/errors.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import type { UserId } from '../../../../events/ids.ts';
import { comparePositions, placeOf } from '../../../../events/position.ts';
import type { HandOver } from './queries.ts';
import type { PostRow } from '../../../model/rows.ts';
import type { ReadModel } from '../../../read-model.ts';
import { Entry, PushedPost } from '../entry.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { NotificationEntry, Reset, removalsOf } from './items.ts';
import { Audiences, stillShows, takenBackBy } from './audiences.ts';
import { otherUserOf } from '../../../model/live/account-events.ts';
import type { AudienceView, DeliveryEvent, Timeline } from './audiences.ts';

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

/** How many events are kept for hand-overs that run. A hand-over that needs more begins again. */
export const handOverEventsMax = 50_000;

/** Entries of the newest state that resuming clients share. Without it a thousand of them would cost a thousand executions for each entry. */
const sharedEntriesMax = 10_000;

/** What a hand-over needs of the live feed. */
export interface HandOverServices {
  readonly log: Pick<EventLog, 'id' | 'namespace' | 'tail'>;
  readonly readModel: ReadModel;
  readonly caughtUp: CaughtUp;
  readonly audiences: Audiences;
  /** The feed adds what it delivers to each of them. */
  readonly recordings: Set<Recording>;
  /** What the feed has delivered, or is delivering now. */
  position(): Position;
}

export class HandOvers {
  readonly #services: HandOverServices;
  readonly #semaphore = new Semaphore(handOversMax);
  #newest: { readonly readAt: Position; readonly byPlace: Map<bigint, PushedPost> } | undefined;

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
    const { readModel, recordings, position } = this.#services;
    const from = position();
    const recording = new Recording();
    recordings.add(recording);
    try {
      const snapshot = await readSnapshot(readModel, (row, readAt) => this.#postOf(row, readAt), timeline, start);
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
      for (const [item] of joined.pushesOf(event, log.namespace)) upToNow.push(item);
      const other = otherUserOf(event.event);
      if (other === undefined || (event.user !== timeline.viewerId && other !== timeline.viewerId)) continue;
      upToNow = upToNow.filter((item) => stillShows(joined.find(timeline)!, item, log.namespace));
    }
    const taken = takenBackBy(delivered);
    if (taken !== undefined) for (const item of upToNow) item.invalidate?.(taken);
    audiences.join(timeline, stream, later(readAt, position()), joined.find(timeline)!.view);
    stream.begin(upToNow);
    return true;
  }

  /** The entry of a row that a hand-over read at `readAt`. Clients that resume at the same state share it. */
  #postOf(row: PostRow, readAt: Position): PushedPost {
    if (this.#newest === undefined || comparePositions(readAt, this.#newest.readAt) > 0) this.#newest = { readAt, byPlace: new Map() };
    const shared = comparePositions(readAt, this.#newest.readAt) === 0 ? this.#newest.byPlace : undefined;
    const position = row.entry?.position ?? row.position;
    const place = placeOf(position);
    const known = shared?.get(place);
    if (known !== undefined) return known;
    const by = row.entry?.repostedBy;
    // The query has found that it shows, as a repost does that came long after its post.
    const entry = new Entry(row, by ? { by, at: Infinity } : null);
    const post = new PushedPost(entry, entry);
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
    if (this.events && this.events.length > handOverEventsMax) this.events = undefined;
  }
}

/** What a new subscriber starts from: one state of the read model. */
interface Snapshot {
  /** Null before the first event. */
  readonly position: Position | null;
  /** How the viewer stood to others. */
  readonly view: AudienceView;
  /** What came after the cursor, oldest first. More than `resumeEntriesMax` of them means that there were too many. */
  readonly missed: readonly FeedItem[];
}

/** Reads what a subscription to `timeline` has missed since `after`. */
async function readSnapshot(
  readModel: ReadModel,
  postOf: (row: PostRow, readAt: Position) => PushedPost,
  timeline: Timeline,
  after: Position,
): Promise<Snapshot> {
  const limit = limits.resumeEntriesMax;
  const { viewerId } = timeline;
  const snapshotOf = (found: HandOver, owners: Iterable<UserId>, more: readonly FeedItem[] = []): Snapshot => {
    const { position } = found;
    const posts = position === null ? [] : found.entries.map((row) => postOf(row, position));
    const view = {
      ...viewOf(viewerId, owners, found),
      ...((timeline.kind === 'user' || timeline.kind === 'list') && { followees: new Set(found.followees) }),
      ...(found.tags && { tags: new Set(found.tags) }),
    };
    return { position, view, missed: inOrder([...posts, ...more]) };
  };
  switch (timeline.kind) {
    case 'home': {
      const found = await readModel.homeHandOver(timeline.viewerId, after, limit);
      return snapshotOf(found, [timeline.viewerId, ...found.followees]);
    }
    case 'changes': {
      const found = await readModel.homeChangesHandOver(timeline.viewerId, after, limit);
      const owners = [timeline.viewerId, ...found.followees];
      // Whoever begins anew needs no single changes.
      if (found.reset && found.position !== null) return { ...snapshotOf(found, owners), missed: [new Reset(found.position)] };
      return snapshotOf(found, owners, removalsOf(found.gone));
    }
    case 'list': {
      const found = await readModel.listHandOver(timeline.viewerId, timeline.listId, after, limit);
      const snapshot = snapshotOf(found, found.members);
      return { ...snapshot, view: { ...snapshot.view, replyPolicy: found.replyPolicy } };
    }
    case 'user':
      return snapshotOf(await readModel.userHandOver(viewerId, timeline.ownerId, after, limit), [timeline.ownerId]);
    case 'public':
      return snapshotOf(await readModel.publicHandOver(viewerId, timeline.tag, after, limit), []);
    case 'notifications': {
      const { position, rows } = await readModel.notifications(timeline.viewerId, { take: 'last', count: limit + 1, before: after });
      return { position, view: viewOf(viewerId, []), missed: rows.toReversed().map((row) => NotificationEntry.of(row)) };
    }
  }
}

type Standing = Pick<HandOver, 'blocked' | 'blockedBy' | 'muted'>;

function viewOf(
  viewerId: UserId | null,
  owners: Iterable<UserId>,
  { blocked, blockedBy, muted }: Standing = { blocked: [], blockedBy: [], muted: [] },
): AudienceView {
  return { viewerId, owners: new Set(owners), blocked: new Set(blocked), blockedBy: new Set(blockedBy), muted: new Set(muted) };
}

function inOrder(items: readonly FeedItem[]): FeedItem[] {
  return items.toSorted((a, b) => comparePositions(a.position, b.position));
}
