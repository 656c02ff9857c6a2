import { LogCorrupt, LogEndLost, type RecordedCommit } from '../../../../events/event-log.ts';
import type { UserId } from '../../../../events/ids.ts';
import { lastPositionOf, type Position } from '../../../../events/position.ts';
import { startOfLog } from '../../../../gateway/connections.ts';
import { toEffectiveFollows, followerChangeEvents, followStartEvents } from '../../../graph/follow-requests/effective-follows.ts';
import { extractEvents, type EnrichedEvent, type Batch } from './events.ts';
import { checkNotBehind } from '../reads.ts';
import type { TimelinePorts } from './ports.ts';
import { IndexUpdater } from './index-updater.ts';
import { RetryingReader } from './retrying-reader.ts';

// Connects the event log to a gateway's timeline queries and GraphQL subscriptions.
//
//                                +--> IndexUpdater: the in-memory timelines and cache that serve queries
//   event log --> LogSubscriber -+
//                                +--> live feed: sends events to subscribed clients
//
// Each gateway has one subscription to the log, however many clients it serves. The subscription starts at the end of the log, because
// everything older can be read from PostgreSQL. `#processBatch` shows what happens to each batch of new commits.
//
// If the subscription fails, it resumes after the last processed batch, so no event is skipped or processed twice.

/** The methods of the live feed that the subscriber calls. */
interface Feed {
  /** Called once, with the position at which the log subscription starts. */
  begin(position: Position): void;
  /** While no client is subscribed, the projection may use longer batches. */
  hasSubscribers(): boolean;
  /** Sends the batches to subscribed clients. Never called concurrently. */
  publish(batches: readonly Batch[]): Promise<void>;
  /** Called if the log is corrupt. No more batches follow. */
  fail(error: LogCorrupt): void;
}

/** Backpressure: the subscriber stops reading the log when this many commits are queued for the live feed. */
const queuedCommitsMax = 1_000;

export class LogSubscriber {
  readonly reader: RetryingReader;
  readonly indexUpdater: IndexUpdater;
  readonly #ports: TimelinePorts;
  readonly #closing = new AbortController();
  #position: Position;
  #running: Promise<unknown> | undefined;
  #publishing: Promise<void> = Promise.resolve();
  #queue: Batch[] = [];

  constructor(ports: TimelinePorts) {
    this.#ports = ports;
    this.#position = startOfLog(ports.log.id);
    this.reader = new RetryingReader(ports, this.#closing.signal);
    this.indexUpdater = new IndexUpdater(ports, this.reader, () => this.#position);
  }

  /** The end of the last batch that was passed to the index updater. The log subscription resumes from here after a failure. */
  get position(): Position {
    return this.#position;
  }

  /** Resolves once the starting position is known. The subscriber then runs in the background until `close` is called. */
  start(feed: Feed): Promise<void> {
    const { log, sessions, mutedWords, followers = [] } = this.#ports;
    const started = this.reader.retry('find the end of the log', async () => {
      this.#position = (await log.tail())?.position ?? this.#position;
      feed.begin(this.#position);
    });
    this.#running = started.then(() =>
      Promise.all([
        // A session may have been revoked just before the starting position, and cached before the read model showed that.
        this.reader.waitForReadModel(this.#position).then(() => sessions?.revalidate()),
        this.indexUpdater.keepLoaded(),
        this.reader
          .waitForReadModel(this.#position)
          .then(() => this.reader.retry('load muted words', async () => mutedWords?.load(this.#position))),
        ...followers.map((follower) => this.reader.retry('read settings from the log', () => follower.load())),
        this.reader.retry('subscribe to the log', () => this.#consumeLog(feed)),
      ]),
    );
    return started;
  }

  async close(): Promise<void> {
    this.#closing.abort();
    // Discarding the index wakes `keepLoaded`, which then sees the abort and returns.
    this.indexUpdater.discard(this.indexUpdater.index);
    await this.#running;
    await this.#publishing;
  }

  /**
   * Runs until the subscriber is closed or the log turns out to be corrupt, which a retry cannot fix. Throws any other error, so that the
   * caller retries.
   */
  async #consumeLog(feed: Feed): Promise<void> {
    const { log, throughput, followers = [], logger } = this.#ports;
    try {
      for await (const commits of log.subscribe(this.#position.commit === 0 ? 'start' : this.#position, this.#closing.signal)) {
        throughput?.countCommits(commits);
        for (const follower of followers) follower.apply(commits);
        if (commits.length > 0) await this.#processBatch(commits, feed);
        if (this.reader.isClosed) return;
      }
    } catch (error) {
      // `LogEndLost` is the one kind of corruption that is worth a retry: the log may recover its latest commits.
      if (!(error instanceof LogCorrupt) || error instanceof LogEndLost) throw error;
      await this.#publishing;
      logger.error({ err: error }, 'the event log is corrupt, so the live feed has stopped');
      throughput?.fail(error);
      return feed.fail(error);
    }
    if (!this.reader.isClosed) throw new Error('the log subscription ended unexpectedly');
  }

  async #processBatch(commits: readonly RecordedCommit[], feed: Feed): Promise<void> {
    const { log, clock, sessions, eventsAffecting } = this.#ports;
    const end = lastPositionOf(log.id, commits.at(-1)!);
    const loggedEvents = extractEvents(log.id, commits, eventsAffecting.subscriptions);
    const receivedAt = clock.now();

    // 1. Wait for the read model, so that a client can query anything it receives from a subscription or a timeline.
    this.indexUpdater.isWaiting = true;
    const isIndexEnabled = this.#ports.indexBytesMax > 0;
    if (loggedEvents.length > 0 || isIndexEnabled) await this.reader.waitForReadModel(end, { isLowPriority: !feed.hasSubscribers() });
    this.indexUpdater.isWaiting = false;
    const events = this.#needsResolving(loggedEvents) ? await this.#resolveFollows(loggedEvents) : loggedEvents;
    if (this.reader.isClosed) return;
    const projectedAt = clock.now();

    // 2. Revalidate the sessions that these events may have revoked.
    const revocations = events.filter(({ event }) => eventsAffecting.sessions.has(event.type));
    if (revocations.length > 0) sessions?.revalidate(new Set(revocations.map(({ user }) => user)));

    // 3. Update the in-memory state: muted words, the hydration cache (counts, authors and reactions) and the timeline index.
    this.#position = end;
    this.#ports.mutedWords?.apply(events, end);
    this.indexUpdater.updateCache(commits);
    await this.indexUpdater.apply(events, end);

    // 4. Queue the batch for the live feed. Publishing runs in the background, so a large fan-out does not delay timeline queries.
    this.#queue.push({ commits, events, end, receivedAt, projectedAt });
    if (this.#queue.length === 1) this.#publishing = this.#publishing.then(() => this.#publishQueued(feed));
    if (this.#queue.reduce((sum, batch) => sum + batch.commits.length, 0) >= queuedCommitsMax)
      await this.indexUpdater.pauseUntil(this.#publishing);
  }

  /** A follow of an account that has never been private cannot be a request. The index knows of the locks before this batch. */
  #needsResolving(loggedEvents: readonly EnrichedEvent[]): boolean {
    const everPrivate = this.indexUpdater.index?.relations.everPrivate;
    const isComplete = everPrivate !== undefined && !loggedEvents.some(({ event }) => event.type === 'AccountLocked');
    return loggedEvents.some(({ event }) =>
      event.type === 'UserFollowed' ? !isComplete || everPrivate.has(event.followeeId) : followerChangeEvents.includes(event.type),
    );
  }

  /**
   * Replaces follow-related events with the follows and unfollows that actually took effect. An event alone is not enough to tell:
   * following a private account, for example, only creates a follow request. The read model has the outcome.
   */
  async #resolveFollows(loggedEvents: readonly EnrichedEvent[]): Promise<EnrichedEvent[]> {
    const candidates = loggedEvents.filter(({ event }) => followStartEvents.includes(event.type));
    const newFollowers = new Map<EnrichedEvent, readonly UserId[]>();
    if (candidates.length > 0)
      await this.reader.retry('read the follows of a batch', async () => {
        const { position, followers } = await this.#ports.readModel.newFollowers(candidates);
        checkNotBehind(position, candidates);
        for (const [index, event] of candidates.entries()) newFollowers.set(event, followers[index]!);
      });
    return loggedEvents.flatMap((event) => toEffectiveFollows(event, newFollowers.get(event)));
  }

  #publishQueued(feed: Feed): Promise<void> {
    const batches = this.#queue.splice(0);
    return this.reader.retry('publish a batch', () => feed.publish(batches));
  }
}
