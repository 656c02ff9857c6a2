import { LogCorrupt, LogEndLost } from '../../../../events/event-log.ts';
import type { RecordedCommit } from '../../../../events/event-log.ts';
import type { UserId } from '../../../../events/ids.ts';
import { lastPositionOf } from '../../../../events/position.ts';
import type { Position } from '../../../../events/position.ts';
import { startOfLog } from '../../../../gateway/connections.ts';
import { limits } from '../../../../config/limits.ts';
import { asEntry } from '../../../model/rows.ts';
import type { PostRow } from '../../../model/rows.ts';
import type { Posted } from '../entry.ts';
import type { Session } from '../../../../projections/postgres/database.ts';
import { asFollowsInForce, changesFollowers, mayBeginFollows } from '../../../graph/follow-requests/in-force.ts';
import { endsSessions, eventsOf } from './events.ts';
import type { EnrichedEvent, Batch } from './events.ts';
import { checkNotBehind } from '../reads.ts';
import type { TimelinePorts } from './ports.ts';
import { IndexUpdater } from './index-updater.ts';

interface Feed {
  begin(position: Position): void;
  /** One call at a time. */
  push(batches: readonly Batch[]): Promise<void>;
  fail(damage: LogCorrupt): void;
}

/** With so many commits waiting for the live feed, the log is read no further. */
const unpushedCommitsMax = 1_000;

/** Pauses after a failure of the log or the database: the first, and the longest. */
const firstPauseMs = 50;
const longestPauseMs = 2_000;

export class LogSubscriber {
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
    this.memory = new IndexUpdater(ports, this);
  }

  /** The end of the last batch that went to the index. */
  get position(): Position {
    return this.#position;
  }

  get isClosed(): boolean {
    return this.#closing.signal.aborted;
  }

  /** Resolves when the end of the log is known. */
  start(feed: Feed): Promise<void> {
    const { log, sessions, mutedWords } = this.#ports;
    const started = this.retry('find the end of the log', async () => {
      this.#position = (await log.tail())?.position ?? this.#position;
      feed.begin(this.#position);
    });
    this.#running = started.then(() =>
      Promise.all([
        // Sessions may have been looked up before the read model knew that something from before the start had ended them.
        this.waitForReadModel(this.#position).then(() => sessions?.checkAgain()),
        this.memory.keepLoaded(),
        this.waitForReadModel(this.#position).then(() => this.retry('load muted words', async () => mutedWords?.load(this.#position))),
        this.retry('follow the log', () => this.#follow(feed)),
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

  /** Returns when it closes, or when the log is damaged: to try again would not mend it. */
  async #follow(feed: Feed): Promise<void> {
    const { log, throughput, logger } = this.#ports;
    try {
      for await (const commits of log.subscribe(this.#position.commit === 0 ? 'start' : this.#position, this.#closing.signal)) {
        throughput?.countCommits(commits);
        if (commits.length > 0) await this.#take(commits, feed);
        if (this.isClosed) return;
      }
    } catch (error) {
      // One that has lost its end may get it back.
      if (!(error instanceof LogCorrupt) || error instanceof LogEndLost) throw error;
      await this.#pushing;
      logger.error({ err: error }, 'the log is damaged: the live feed has stopped');
      throughput?.fail(error);
      return feed.fail(error);
    }
    if (!this.isClosed) throw new Error('the subscription of the log ended');
  }

  async #take(commits: readonly RecordedCommit[], feed: Feed): Promise<void> {
    const { log, clock, sessions } = this.#ports;
    const end = lastPositionOf(log.id, commits.at(-1)!);
    const logged = eventsOf(log.id, commits);
    const committedAt = clock.now();
    this.memory.isWaiting = true;
    if (logged.length > 0 || this.#ports.bytesMax > 0) await this.waitForReadModel(end);
    this.memory.isWaiting = false;
    const events = logged.some(({ event }) => changesFollowers.includes(event.type)) ? await this.#resolveFollows(logged) : logged;
    if (this.isClosed) return;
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
      await this.retry('read the follows of a batch', async () => {
        const { position, followers } = await this.#ports.readModel.followsBegun(asked);
        checkNotBehind(position, asked);
        for (const [at, each] of asked.entries()) begun.set(each, followers[at]!);
      });
    return logged.flatMap((each) => asFollowsInForce(each, begun.get(each)));
  }

  #push(feed: Feed): Promise<void> {
    const batches = this.#unpushed.splice(0);
    return this.retry('push a batch', () => feed.push(batches));
  }

  async waitForReadModel(position: Position): Promise<void> {
    if (position.commit === 0) return;
    while (!this.isClosed && !(await this.#ports.caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs, true)));
  }

  /** So that a stop does not wait for long work. */
  whileOpen(session: Session): Session {
    return { query: (statement) => (this.isClosed ? Promise.reject(new Error('the follower has closed')) : session.query(statement)) };
  }

  /** Rows that no event gives. What is gone by now is left out. */
  async readRows(wanted: readonly Posted[], query: 'postsAsOf' | 'postsOfAllAsOf'): Promise<ReadonlyMap<Posted, PostRow>> {
    const { readModel } = this.#ports;
    const rows = new Map<Posted, PostRow>();
    if (wanted.length === 0) return rows;
    await this.retry('read the posts of a batch', async () => {
      const reposts = wanted.filter(({ repost }) => repost !== null);
      // Both at once, since pages wait meanwhile.
      const [standing, found] = await Promise.all([
        reposts.length > 0 ? readModel.repostsAsOf(reposts.map(({ position }) => position)) : undefined,
        readModel[query](wanted.map(({ postId }) => postId)),
      ]);
      checkNotBehind(standing?.position ?? null, reposts);
      checkNotBehind(found.position, wanted);
      for (const [at, posted] of wanted.entries()) {
        const [row, { position, repost }] = [found.posts[at], posted];
        if (row) rows.set(posted, repost ? asEntry(row, position, repost.by) : row);
      }
      // Who reposts a post again puts nothing into timelines.
      for (const [at, posted] of reposts.entries()) if (!standing?.inForce[at]) rows.delete(posted);
    });
    return rows;
  }

  /** Does `work` again and again until it succeeds or the follower closes. Never rejects. */
  async retry(what: string, work: () => Promise<void>): Promise<void> {
    const { clock, logger } = this.#ports;
    const { signal } = this.#closing;
    let pauseMs: number = firstPauseMs;
    while (!signal.aborted) {
      const began = clock.monotonicMs();
      try {
        return await work();
      } catch (error) {
        if (signal.aborted) return;
        logger.warn({ err: error, waitMs: pauseMs }, `the live feed could not ${what}; it tries again`);
      }
      // Work that went well for a while begins with the short pause again.
      if (clock.monotonicMs() - began > longestPauseMs) pauseMs = firstPauseMs;
      await clock.sleep(pauseMs, signal);
      pauseMs = Math.min(pauseMs * 2, longestPauseMs);
    }
  }
}
