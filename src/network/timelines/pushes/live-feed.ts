import type { Clock } from '../../../clock.ts';
import { LogCorrupt, LogEndLost } from '../../../events/event-log.ts';
import type { EventLog, RecordedCommit } from '../../../events/event-log.ts';
import type { UserId } from '../../../events/ids.ts';
import { comparePositions, lastPositionOf } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';
import type { Logger } from '../../../logger.ts';
import { observeDelay } from '../../../metrics.ts';
import type { Metrics } from '../../../metrics.ts';
import type { ReadModel } from '../../read-model.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';
import type { PostTraces } from '../../machine-room/post-traces.ts';
import type { Sessions } from '../../../gateway/sessions/sessions.ts';
import { startOfLog } from '../../../gateway/connections.ts';
import { Audiences, shows } from './audiences.ts';
import type { Timeline } from './audiences.ts';
import { CatchUp } from './catch-up.ts';
import { Entries } from './entries/entries.ts';
import type { NotificationEntry } from './entries/notification-entry.ts';
import { PostEntry } from './entries/post-entry.ts';
import { feedEventsOf } from './feed-events.ts';
import type { FeedEvent } from './feed-events.ts';
import { HandOvers } from './hand-over.ts';
import { LiveStream } from '../../../gateway/live/live-stream.ts';
import type { FeedItem } from '../../../gateway/live/pushed.ts';
import { RecentEvents } from './recent-events.ts';
import { createRetry } from '../../../gateway/live/retry.ts';
import type { Retry } from '../../../gateway/live/retry.ts';
import { takenBackBy } from './entries/taken-back.ts';
import type { Throughput } from '../../../gateway/live/throughput.ts';
import { TimeSlice } from '../../../gateway/live/time-slice.ts';

// Who is pushed what. Each gateway has one live feed, which goes through the log batch by batch:
//
// 1. The log says what happened, and whom it concerns.
// 2. The feed waits until the read model has applied the batch. Then it reads what somebody will see, in one statement for each kind.
// 3. It hands each entry to its subscribers (audiences.ts), in the order of the log.
//
// What fails is tried again from the same position, so that nothing is lost and nothing comes twice.
// A new subscriber first gets what it has missed (hand-over.ts). A slow one has a line of its own (live-stream.ts).

export type PostStream = LiveStream<PostEntry>;

export interface LiveFeedPorts {
  readonly log: EventLog;
  readonly readModel: ReadModel;
  readonly caughtUp: CaughtUp;
  /** Counts the events that the feed sees. */
  readonly throughput: Throughput;
  /** Told the way of new posts. */
  readonly posts?: Pick<PostTraces, 'add'>;
  /** Told whose sessions the log has ended, once the read model knows it too. */
  readonly sessions?: Pick<Sessions, 'checkAgain'>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

export class LiveFeed {
  /** Resolves when the feed knows the end of the log. Subscriptions wait for it. */
  readonly started: Promise<void>;
  readonly #ports: LiveFeedPorts;
  readonly #closing = new AbortController();
  readonly #retry: Retry;
  readonly #catchUp: CatchUp;
  readonly #following: Promise<void>;
  /** All open subscriptions. They join the audiences once they have got what they missed. */
  readonly #streams = new Set<LiveStream<FeedItem>>();
  readonly #audiences = new Audiences();
  readonly #handOvers: HandOvers;
  /** Delivered events that new subscribers may have missed. */
  readonly #recent = new RecentEvents();
  readonly #entries: Entries;
  #position: Position;
  #damage: LogCorrupt | undefined;

  constructor(ports: LiveFeedPorts) {
    this.#ports = ports;
    this.#position = startOfLog(ports.log.id);
    this.#retry = createRetry({ ...ports, signal: this.#closing.signal });
    this.#entries = new Entries(ports.readModel, this.#retry);
    this.#handOvers = new HandOvers({
      ...ports,
      audiences: this.#audiences,
      recent: this.#recent,
      entries: this.#entries,
      position: () => this.#position,
    });
    this.started = this.#retry('find the end of the log', async () => {
      this.#position = (await ports.log.tail())?.position ?? this.#position;
    });
    this.#catchUp = new CatchUp(ports, this.#retry, this.#closing.signal);
    this.#following = this.started.then(async () => {
      await Promise.all([this.#catchUp.begin(this.#position), this.#retry('follow the log', () => this.#follow())]);
    });
  }

  // `since`: first everything after it. Undefined: from now. `viewerId` is null when nobody is signed in.

  /** Posts of the viewer and of users whom the viewer follows. */
  homeTimeline(viewerId: UserId, since: Position | undefined): PostStream {
    return this.#subscribe('homeTimeline', { kind: 'home', viewerId }, since);
  }

  /** The same, and also what goes. */
  homeTimelineChanges(viewerId: UserId, since: Position | undefined): LiveStream<FeedItem> {
    return this.#subscribe('homeTimelineChanges', { kind: 'changes', viewerId }, since);
  }

  /** What a user posts and reposts, as the viewer sees it. */
  userTimeline(viewerId: UserId | null, ownerId: UserId, since: Position | undefined): PostStream {
    return this.#subscribe('userTimeline', { kind: 'user', ownerId, viewerId }, since);
  }

  /** Public posts of everybody, as the viewer sees them; with a tag only those that have it. */
  publicTimeline(viewerId: UserId | null, tag: string | null, since: Position | undefined): PostStream {
    return this.#subscribe(tag === null ? 'publicTimeline' : 'hashtagTimeline', { kind: 'public', tag, viewerId }, since);
  }

  /** What others do that concerns the viewer. */
  notifications(viewerId: UserId, since: Position | undefined): LiveStream<NotificationEntry> {
    return this.#subscribe('notifications', { kind: 'notifications', viewerId }, since);
  }

  /** What subscribers have been handed, or are handed now. */
  get position(): Position {
    return this.#position;
  }

  /** Why nothing is pushed any more; null while all is well. */
  get stoppedBy(): string | null {
    return this.#damage?.message ?? null;
  }

  async close(): Promise<void> {
    this.#closing.abort();
    for (const stream of this.#streams) stream.end();
    await this.#following;
  }

  /** A timeline decides which items come. */
  #subscribe<Item extends FeedItem>(field: string, timeline: Timeline, since: Position | undefined): LiveStream<Item> {
    const { log, metrics } = this.#ports;
    const stream = new LiveStream<Item>({
      load: (items) => this.#entries.load(items),
      shows: (item) => {
        const audience = this.#audiences.find(timeline);
        return !(item instanceof PostEntry) || audience === undefined || shows(audience, item, log.namespace);
      },
      onEnd: () => {
        this.#streams.delete(stream);
        this.#audiences.leave(timeline, stream);
        metrics.subscribers.dec({ field });
      },
    });
    this.#streams.add(stream);
    metrics.subscribers.inc({ field });
    this.#begin(timeline, stream, since).catch((error: unknown) => stream.fail(error instanceof Error ? error : new Error(String(error))));
    return stream;
  }

  async #begin(timeline: Timeline, stream: LiveStream<FeedItem>, since: Position | undefined): Promise<void> {
    await this.started;
    if (this.#damage !== undefined) throw this.#damage;
    await this.#handOvers.run(timeline, stream, since);
  }

  /** Returns when the feed closes, or when the log is damaged: to try again would not mend it. */
  async #follow(): Promise<void> {
    const { log, throughput } = this.#ports;
    const { signal } = this.#closing;
    try {
      for await (const commits of log.subscribe(this.#position.commit === 0 ? 'start' : this.#position, signal)) {
        throughput.countCommits(commits);
        await this.#process(commits);
        if (signal.aborted) return;
      }
    } catch (error) {
      // One that has lost its end may get it back.
      if (error instanceof LogCorrupt && !(error instanceof LogEndLost)) return this.#stop(error);
      throw error;
    }
    if (!signal.aborted) throw new Error('the subscription of the log ended');
  }

  async #process(commits: readonly RecordedCommit[]): Promise<void> {
    const { log } = this.#ports;
    const last = commits.at(-1);
    if (last === undefined) return;
    const end = lastPositionOf(log.id, last);
    const events = feedEventsOf(log, commits);
    const { clock, metrics, posts } = this.#ports;
    const committedAt = clock.now();
    let projectedAt = committedAt;
    await this.#catchUp.logOut(commits, end);
    if (events.length > 0) {
      await this.#catchUp.reach(end);
      projectedAt = clock.now();
      await this.#entries.load(this.#wantedEntries(events));
      await this.#entries.loadRemovals(events.filter((event) => event.kind === 'deleted'));
      if (this.#closing.signal.aborted) return;
    }
    // From here on the batch counts as delivered. A hand-over that ends in a pause of `#deliver` takes all of it from the recent events.
    this.#position = end;
    this.#recent.add(events);
    this.#takeBack(events);
    await this.#deliver(events);
    posts?.add(commits, { committedAt, projectedAt, pushedAt: clock.now() });
    if (events.some(({ kind }) => kind === 'posted')) observeDelay(metrics.pushSeconds, clock.now() - last.time);
  }

  /** What somebody here may be shown. */
  #wantedEntries(events: readonly FeedEvent[]): FeedItem[] {
    const audiences = this.#audiences;
    return events.flatMap((event): FeedItem[] => {
      if (event.kind === 'posted') return audiences.of(event.entry).size > 0 ? [event.entry] : [];
      return event.kind === 'notified' && audiences.areNotified(event.entry.recipient) ? [event.entry] : [];
    });
  }

  async #deliver(events: readonly FeedEvent[]): Promise<void> {
    const { clock, log } = this.#ports;
    const slice = new TimeSlice(clock);
    for (const event of events) {
      for (const [item, audience] of this.#audiences.pushesOf(event, log.namespace)) {
        for (const [stream, from] of audience.streams) {
          if (comparePositions(event.position, from) <= 0) continue;
          stream.push(item);
          const pause = slice.step();
          if (pause !== undefined) await pause;
        }
      }
    }
  }

  /** What is deleted or undone may still wait for a slow subscriber. It is not shown to that one either. */
  #takeBack(events: readonly FeedEvent[]): void {
    const taken = takenBackBy(events);
    if (taken === undefined) return;
    for (const stream of this.#streams) for (const item of stream.waiting()) item.heed?.(taken);
  }

  #stop(damage: LogCorrupt): void {
    this.#damage = damage;
    this.#ports.logger.error({ err: damage }, 'the log is damaged: the live feed has stopped');
    for (const stream of this.#streams) stream.fail(damage);
    this.#ports.throughput.fail(damage);
  }
}
