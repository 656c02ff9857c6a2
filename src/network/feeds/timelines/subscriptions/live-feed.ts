import type { UserId } from '../../../../events/ids.ts';
import { observeDelay, type Metrics } from '../../../../platform/metrics.ts';
import type { ListId } from '../../lists/events.ts';
import type { NotificationKind } from '../../notifications/notification.ts';
import { CatchUps, type Recording } from './catch-up.ts';
import type { LogCorrupt } from '../../../../events/event-log.ts';
import { comparePositions, type Position } from '../../../../events/position.ts';
import { LiveStream } from '../../../../gateway/live/live-stream.ts';
import { TimeSlice } from '../../../../gateway/live/time-slice.ts';
import { PostItem } from './post-item.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import type { Batch } from '../log/events.ts';
import type { LogSubscriber } from '../log/subscriber.ts';
import type { TimelinePorts } from '../log/ports.ts';
import { resumeTokenOf, NotificationItem } from './items.ts';
import { Audiences } from './audiences.ts';
import { shows, type Timeline } from './timeline.ts';
import { collectInvalidations } from './invalidations.ts';
import { toDeliveryEvents, type DeliveryEvent } from './delivery-event.ts';
import { postChangeEventTypes } from '../../../content/edits/events.ts';
import { PostWatchers } from '../../../content/edits/watchers.ts';
import type { LiveUpdates, Watchers } from '../../../model/live/watchers.ts';
import { ItemLoader, type NotifiedViewer } from './item-loader.ts';
import type { OwnerFilter } from './queries.ts';
import type { HomeFilter } from '../home.ts';
import type { PublicFilter } from '../scope.ts';
import { isChannelId } from '../../../model/values/channel.ts';

// The subscriptions of one gateway. For each batch from the log, the feed:
//
// 1. Turns events into items (delivery-event.ts).
// 2. Loads the items that any subscriber may need (item-loader.ts).
// 3. Delivers each item to its subscribers in log order (audiences.ts).
//
// A new subscriber first receives what it missed (catch-up.ts). A slow subscriber has its own queue, in which later events can invalidate
// items.

export type PostStream = LiveStream<PostItem>;

export interface LiveFeedPorts extends Pick<TimelinePorts, 'log' | 'readModel' | 'caughtUp' | 'clock' | 'mutedWords'> {
  /** Records when commits passed each stage, for the operations dashboard. */
  readonly posts?: { add(commits: Batch['commits'], times: Record<'committedAt' | 'projectedAt' | 'pushedAt', number>): void };
  readonly metrics: Metrics;
}

export class LiveFeed implements LiveUpdates {
  /** Resolves when the feed knows the end of the log. Subscriptions wait for it. */
  readonly started: Promise<void>;
  readonly posts: PostWatchers;
  readonly #ports: LiveFeedPorts;
  readonly #subscriber: LogSubscriber;
  readonly #items: ItemLoader;
  /** All open subscriptions, including those that are still catching up. */
  readonly #streams = new Set<LiveStream<FeedItem>>();
  /** The viewer of each of them that receives notifications. */
  readonly #notifiedViewers = new Map<LiveStream<FeedItem>, NotifiedViewer>();
  readonly #audiences = new Audiences();
  /** The number of open subscriptions of each feature. */
  readonly #watchers = new Map<Watchers, number>();
  readonly #catchUps: CatchUps;
  readonly #recordings = new Set<Recording>();
  /** Items that were loaded after being queued, for example after an edit. Every subscriber that shares one must check its visibility again. */
  readonly #loadedLate = new WeakSet<FeedItem>();
  #streamsWithCounts = 0;
  #position: Position;
  #corruption: LogCorrupt | undefined;

  /** Starts the log subscriber. */
  constructor(ports: LiveFeedPorts, subscriber: LogSubscriber) {
    this.#ports = ports;
    this.#subscriber = subscriber;
    this.#items = new ItemLoader(ports, subscriber.reader);
    this.posts = new PostWatchers(ports);
    this.#position = subscriber.position;
    this.#catchUps = new CatchUps({ ...ports, audiences: this.#audiences, recordings: this.#recordings, position: () => this.#position });
    this.started = subscriber.start({
      begin: (position) => (this.#position = position),
      hasSubscribers: () => this.#streams.size > 0 || this.posts.streams.size > 0,
      publish: (batches) => this.#publish(batches),
      fail: (error) => {
        this.#corruption = error;
        for (const stream of [...this.#streams, ...this.posts.streams]) stream.fail(error);
      },
    });
  }

  // A subscription starts after `since`, or now if that is undefined. Pass `counts` as false if stale counts are acceptable.

  /** Posts of the viewer and of users whom the viewer follows. */
  homeTimeline(viewerId: UserId, since: Position | undefined, counts = true, { channelReplies, ...filter }: HomeFilter = {}): PostStream {
    return this.#subscribe('homeTimeline', { kind: 'home', viewerId, channelReplies, filter }, since, counts);
  }

  /** Also delivers removals and resets. */
  homeTimelineChanges(
    viewerId: UserId,
    since: Position | undefined,
    counts = true,
    { channelReplies, ...filter }: HomeFilter = {},
  ): LiveStream<FeedItem> {
    return this.#subscribe('homeTimelineChanges', { kind: 'changes', viewerId, channelReplies, filter }, since, counts);
  }

  listTimeline(viewerId: UserId, listId: ListId, since: Position | undefined, counts = true): PostStream {
    return this.#subscribe('listTimeline', { kind: 'list', listId, viewerId }, since, counts);
  }

  /** A user's posts and reposts, or a channel's posts, that the viewer may see. */
  userTimeline(
    viewerId: UserId | null,
    ownerId: UserId,
    since: Position | undefined,
    counts = true,
    { includesChannels, ...filter }: OwnerFilter = {},
  ): PostStream {
    return this.#subscribe(
      isChannelId(ownerId) ? 'channelTimeline' : 'userTimeline',
      { kind: 'user', ownerId, viewerId, includesChannels, filter },
      since,
      counts,
    );
  }

  /** The public posts with a hashtag or, without one, those in `scope`. */
  publicTimeline(
    viewerId: UserId | null,
    tag: string | null,
    since: Position | undefined,
    counts = true,
    filter: PublicFilter = { scope: 'LOCAL' },
  ): PostStream {
    return this.#subscribe(
      tag === null ? 'publicTimeline' : 'hashtagTimeline',
      { kind: 'public', tag, ...filter, viewerId },
      since,
      counts,
    );
  }

  notifications(viewerId: UserId, since: Position | undefined, kinds: readonly NotificationKind[]): LiveStream<NotificationItem> {
    return this.#subscribe('notifications', { kind: 'notifications', viewerId, kinds }, since, false);
  }

  async watch(
    field: string,
    watchers: Watchers,
    join: (stream: LiveStream<FeedItem>, position: Position) => () => void,
    load?: (items: readonly FeedItem[]) => Promise<void>,
  ): Promise<LiveStream<FeedItem>> {
    await this.started;
    // Events from before the feed started are never delivered, so queries must already reflect them.
    await this.#subscriber.reader.waitForReadModel(this.#position);
    if (this.#corruption !== undefined) throw this.#corruption;
    const { subscribers } = this.#ports.metrics;
    const stream = new LiveStream<FeedItem>({
      ...(load && { load }),
      onEnd: () => {
        this.#streams.delete(stream);
        leave();
        this.#countWatch(watchers, -1);
        subscribers.dec({ field });
      },
    });
    this.#streams.add(stream);
    subscribers.inc({ field });
    this.#countWatch(watchers, 1);
    const leave = join(stream, this.#position);
    return stream;
  }

  #countWatch(watchers: Watchers, delta: 1 | -1): void {
    const count = (this.#watchers.get(watchers) ?? 0) + delta;
    if (count > 0) this.#watchers.set(watchers, count);
    else this.#watchers.delete(watchers);
  }

  /** The last event that was delivered, or is being delivered. */
  get position(): Position {
    return this.#position;
  }

  /** The reason the feed stopped, or null while it is running. */
  get stoppedBy(): string | null {
    return this.#corruption?.message ?? null;
  }

  /** Ends all subscriptions, and closes the log subscriber. */
  async close(): Promise<void> {
    for (const stream of [...this.#streams, ...this.posts.streams]) stream.end();
    await this.#subscriber.close();
  }

  /** `Item` must be the type of item that this kind of timeline delivers. */
  #subscribe<Item extends FeedItem>(field: string, timeline: Timeline, since: Position | undefined, counts: boolean): LiveStream<Item> {
    const { metrics, mutedWords } = this.#ports;
    const stream = new LiveStream<Item>({
      resumeTokenOf,
      load: (items) => {
        for (const item of items) this.#loadedLate.add(item);
        return this.#items.load(items);
      },
      hides: (item) => {
        if (timeline.kind === 'notifications') return item instanceof NotificationItem && item.isExcludedBy(timeline.kinds);
        if (!(item instanceof PostItem)) return false;
        const audience = this.#loadedLate.has(item) ? this.#audiences.find(timeline) : undefined;
        if (audience !== undefined && !shows(audience, item)) return true;
        return (
          (timeline.kind !== 'user' || isChannelId(timeline.ownerId)) &&
          mutedWords?.hides(item.entry?.row, timeline.viewerId, timeline.kind === 'public' ? 'public' : 'home')
        );
      },
      onEnd: () => {
        this.#streams.delete(stream);
        this.#notifiedViewers.delete(stream);
        if (counts) this.#streamsWithCounts -= 1;
        this.#audiences.leave(timeline, stream);
        metrics.subscribers.dec({ field });
      },
    });
    this.#streams.add(stream);
    if (timeline.kind === 'notifications') this.#notifiedViewers.set(stream, timeline);
    if (counts) this.#streamsWithCounts += 1;
    metrics.subscribers.inc({ field });
    this.#begin(timeline, stream, since).catch((error: unknown) => stream.fail(error instanceof Error ? error : new Error(String(error))));
    return stream;
  }

  async #begin(timeline: Timeline, stream: LiveStream<FeedItem>, since: Position | undefined): Promise<void> {
    await this.started;
    if (this.#corruption !== undefined) throw this.#corruption;
    await this.#ports.mutedWords?.prepare(timeline.viewerId);
    await this.#catchUps.run(timeline, stream, since);
  }

  async #publish(batches: readonly Batch[]): Promise<void> {
    const { clock, metrics, posts } = this.#ports;
    const { end } = batches.at(-1)!;
    // An earlier attempt failed during delivery. Nothing may be delivered twice.
    if (comparePositions(end, this.#position) <= 0) return;
    const enriched = batches.flatMap((batch) => batch.events);
    const changed = enriched.flatMap(({ event }) => (postChangeEventTypes.includes(event.type) && 'postId' in event && event.postId) || []);
    if (changed.length > 0) await this.posts.publish(changed);
    const events = this.#streams.size === 0 ? [] : toDeliveryEvents(enriched);
    const invalidations = collectInvalidations(events);
    if (events.length > 0) {
      await this.#items.addNotifications(events, enriched, this.#notifiedViewers.values());
      const needed = events.flatMap(({ items }) => items.filter((item) => this.#audiences.isNeeded(item)));
      await this.#items.reuseIndexEntries(needed, enriched, invalidations, this.#streamsWithCounts > 0);
      await this.#items.load(needed);
      await this.#items.addRemovals(events);
      for (const watchers of [...this.#watchers.keys()]) await watchers.onEvents(events);
      if (this.#subscriber.reader.isClosed) return;
    }
    // From here on, the events count as delivered. A catch-up that finishes while `#deliver` is paused takes them from its recording.
    this.#position = end;
    for (const recording of this.#recordings) recording.add(events);
    // Slow subscribers may still have affected items in their queues.
    if (invalidations !== undefined)
      for (const stream of this.#streams) for (const item of stream.waiting()) item.invalidate?.(invalidations);
    await this.#deliver(events);
    const pushedAt = clock.now();
    for (const { commits, events: all, receivedAt, projectedAt } of batches) {
      posts?.add(commits, { committedAt: receivedAt, projectedAt, pushedAt });
      if (all.some(({ posted }) => posted !== undefined)) observeDelay(metrics.pushSeconds, pushedAt - commits.at(-1)!.time);
    }
  }

  async #deliver(events: readonly DeliveryEvent[]): Promise<void> {
    const { clock, log } = this.#ports;
    const slice = new TimeSlice(clock);
    for (const event of events) {
      for (const [item, audience] of this.#audiences.route(event, log.namespace)) {
        for (const [stream, from] of audience.streams) {
          if (comparePositions(event.position, from) <= 0) continue;
          stream.push(item);
          const pause = slice.step();
          if (pause !== undefined) await pause;
        }
      }
    }
  }
}
