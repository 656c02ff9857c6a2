import { LogCorrupt, LogEndLost } from '../../../../events/event-log.ts';
import type { RecordedCommit } from '../../../../events/event-log.ts';
import type { UserId } from '../../../../events/ids.ts';
import { lastPositionOf } from '../../../../events/position.ts';
import type { Position } from '../../../../events/position.ts';
import { startOfLog } from '../../../../gateway/connections.ts';
import { toEffectiveFollows, changesFollowers, mayBeginFollows } from '../../../graph/follow-requests/effective-follows.ts';
import { endsSessions, eventsOf } from './events.ts';
import type { EnrichedEvent, Batch } from './events.ts';
import { checkNotBehind } from '../reads.ts';
import type { TimelinePorts } from './ports.ts';
import { IndexUpdater } from './index-updater.ts';
import { RetryingReader } from './retrying-reader.ts';

// Each gateway subscribes to the log once, starting at its end. For each batch, the subscriber:
//
// 1. Waits until the read model has applied it, so that queries can find whatever is shown, and reads which follows took effect.
// 2. Revalidates the sessions that it may have ended.
// 3. Invalidates the hydration cache, and updates the timeline index.
// 4. Passes it to the live feed. Later batches queue up during a long fan-out, so pages do not wait for it.
//
// A failed step is retried from the same position, so no event is lost or repeated.

interface Feed {
  begin(position: Position): void;
  /** One call at a time. */
  push(batches: readonly Batch[]): Promise<void>;
  fail(damage: LogCorrupt): void;
}

/** Backpressure: reading the log pauses when this many commits are waiting for the live feed. */
const unpushedCommitsMax = 1_000;

export class LogSubscriber {
  readonly reader: RetryingReader;
  readonly memory: IndexUpdater;
  readonly #ports: TimelinePorts;
  readonly #closing = new AbortController();
  #position: Position;
  #running: Promise<unknown> | undefined;
  #pushing: Promise<void> = Promise.resolve();
  #unpushed: Batch[] = [];

  constructor(ports: TimelinePorts) {
    this.#ports = ports;
    this.#position = startOfLog(ports.log.id);
    this.reader = new RetryingReader(ports, this.#closing.signal);
    this.memory = new IndexUpdater(ports, this.reader, () => this.#position);
  }

  /** The end of the last batch that went to the index. */
  get position(): Position {
    return this.#position;
  }

  /** Resolves when the end of the log is known. */
  start(feed: Feed): Promise<void> {
    const { log, sessions, mutedWords } = this.#ports;
    const started = this.reader.retry('find the end of the log', async () => {
      this.#position = (await log.tail())?.position ?? this.#position;
      feed.begin(this.#position);
    });
    this.#running = started.then(() =>
      Promise.all([
        // Sessions may have been cached before the read model applied an earlier event that ended them.
        this.reader.waitForReadModel(this.#position).then(() => sessions?.checkAgain()),
        this.memory.keepLoaded(),
        this.reader
          .waitForReadModel(this.#position)
          .then(() => this.reader.retry('load muted words', async () => mutedWords?.load(this.#position))),
        this.reader.retry('follow the log', () => this.#follow(feed)),
      ]),
    );
    return started;
  }

  async close(): Promise<void> {
    this.#closing.abort();
    this.memory.reload(this.memory.index);
    await this.#running;
    await this.#pushing;
  }

  /** Returns on close, or when the log is corrupt, which a retry cannot fix. */
  async #follow(feed: Feed): Promise<void> {
    const { log, throughput, logger } = this.#ports;
    try {
      for await (const commits of log.subscribe(this.#position.commit === 0 ? 'start' : this.#position, this.#closing.signal)) {
        throughput?.countCommits(commits);
        if (commits.length > 0) await this.#take(commits, feed);
        if (this.reader.isClosed) return;
      }
    } catch (error) {
      // A log that has lost its latest commits may recover them, so that is retried.
      if (!(error instanceof LogCorrupt) || error instanceof LogEndLost) throw error;
      await this.#pushing;
      logger.error({ err: error }, 'the log is damaged: the live feed has stopped');
      throughput?.fail(error);
      return feed.fail(error);
    }
    if (!this.reader.isClosed) throw new Error('the subscription of the log ended');
  }

  async #take(commits: readonly RecordedCommit[], feed: Feed): Promise<void> {
    const { log, clock, sessions } = this.#ports;
    const end = lastPositionOf(log.id, commits.at(-1)!);
    const logged = eventsOf(log.id, commits);
    const committedAt = clock.now();
    this.memory.isWaiting = true;
    if (logged.length > 0 || this.#ports.bytesMax > 0) await this.reader.waitForReadModel(end);
    this.memory.isWaiting = false;
    const events = logged.some(({ event }) => changesFollowers.includes(event.type)) ? await this.#resolveFollows(logged) : logged;
    if (this.reader.isClosed) return;
    const projectedAt = clock.now();

    const loggedOut = events.filter(({ event }) => endsSessions.has(event.type));
    if (loggedOut.length > 0) sessions?.checkAgain(new Set(loggedOut.map(({ user }) => user)));

    this.#position = end;
    this.#ports.mutedWords?.take(events, end);
    this.memory.updateCache(commits);
    await this.memory.take(events, end);

    this.#unpushed.push({ commits, events, end, committedAt, projectedAt });
    if (this.#unpushed.length === 1) this.#pushing = this.#pushing.then(() => this.#push(feed));
    if (this.#unpushed.reduce((sum, batch) => sum + batch.commits.length, 0) >= unpushedCommitsMax)
      await this.memory.pauseUntil(this.#pushing);
  }

  async #resolveFollows(logged: readonly EnrichedEvent[]): Promise<EnrichedEvent[]> {
    const asked = logged.filter(({ event }) => mayBeginFollows.includes(event.type));
    const begun = new Map<EnrichedEvent, readonly UserId[]>();
    if (asked.length > 0)
      await this.reader.retry('read the follows of a batch', async () => {
        const { position, followers } = await this.#ports.readModel.followsBegun(asked);
        checkNotBehind(position, asked);
        for (const [at, each] of asked.entries()) begun.set(each, followers[at]!);
      });
    return logged.flatMap((each) => toEffectiveFollows(each, begun.get(each)));
  }

  #push(feed: Feed): Promise<void> {
    const batches = this.#unpushed.splice(0);
    return this.reader.retry('push a batch', () => feed.push(batches));
  }
}
