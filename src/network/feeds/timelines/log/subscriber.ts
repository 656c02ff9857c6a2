import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Clock } from '../../../../platform/clock.ts';
import { LogCorrupt, LogEndLost } from '../../../../events/event-log.ts';
import type { EventLog, RecordedCommit } from '../../../../events/event-log.ts';
import { userOfStream } from '../../../../events/ids.ts';
import type { LogId, UserId } from '../../../../events/ids.ts';
import { comparePositions, lastPositionOf } from '../../../../events/position.ts';
import type { Position } from '../../../../events/position.ts';
import type { Throughput } from '../../../../gateway/live/throughput.ts';
import { startOfLog } from '../../../../gateway/connections.ts';
import type { Sessions } from '../../../../gateway/sessions/sessions.ts';
import { limits } from '../../../../config/limits.ts';
import type { Logger } from '../../../../platform/logger.ts';
import type { DomainEvent, EventType } from '../../../../events/event-types.ts';
import { changesMutedWords } from '../../../graph/filters/events.ts';
import { changesTags } from '../../../graph/followed-tags/events.ts';
import { changesPost } from '../../../content/edits/events.ts';
import type { MutedWords } from '../../../graph/filters/muted-words.ts';
import { asEntry } from '../../../model/rows.ts';
import type { PostRow } from '../../../model/rows.ts';
import type { ReadModel } from '../../../read-model.ts';
import { Entry, rowOfNewPost } from '../entry.ts';
import type { Posted } from '../entry.ts';
import type { IndexedHydrationCache } from '../hydration/cache.ts';
import { loadTimelineIndex } from '../memory/load.ts';
import type { TimelineIndex } from '../memory/timeline-index.ts';
import type { Database, Session } from '../../../../projections/postgres/database.ts';
import type { CaughtUp } from '../../../../projections/runner/caught-up.ts';
import type { UserFollowed } from '../../../graph/follows/events.ts';
import { changesListTimeline } from '../../lists/events.ts';
import { asFollowsInForce, changesFollowers, mayBeginFollows } from '../../../graph/follow-requests/in-force.ts';

// Each gateway follows the log once, from where it ended at the start. Batch by batch:
//
// 1. Wait until the read model has applied it, so that whatever is shown can be read there too. It also says which follows hold.
// 2. Tell the sessions whom it has logged out.
// 3. Forget the facts that it changes, and put it into the index of timelines, which makes the entry of each new post.
// 4. Hand it to the live feed, with those entries. Pages do not wait for a long fan-out: the next batches gather meanwhile.
//
// What fails is tried again from the same position, so that nothing is lost and nothing comes twice.

export interface FollowerPorts {
  readonly log: EventLog;
  readonly database: Database;
  readonly readModel: ReadModel;
  readonly caughtUp: CaughtUp;
  /** Counts the events. */
  readonly throughput?: Pick<Throughput, 'countCommits' | 'fail'>;
  readonly sessions?: Pick<Sessions, 'checkAgain'>;
  readonly mutedWords?: MutedWords;
  /** Room for the index. With 0 there is none. */
  readonly bytesMax: number;
  /** The most of it that entries take. */
  readonly postsBytesMax?: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** An event that matters here, and who did it. */
export interface Happened {
  readonly event: DomainEvent;
  readonly user: UserId;
  readonly position: Position;
  readonly time: number;
  /** Of a new post or repost. */
  readonly posted: Posted | undefined;
  /** What the index has made of that, unless the author is away or limited. */
  entry: Entry | undefined;
  /** The post that it deletes, if the index had it. Nothing else knows its hashtags any more. */
  deleted?: Entry | undefined;
  /** A follow that has to wait. It tells who is asked, and `event` is one that changes nothing. */
  readonly request?: UserFollowed;
}

export interface Batch {
  readonly commits: readonly RecordedCommit[];
  readonly events: readonly Happened[];
  readonly end: Position;
  /** When it came from the log, and when it could be read. */
  readonly committedAt: number;
  readonly projectedAt: number;
}

interface Feed {
  begin(position: Position): void;
  /** One call at a time. */
  push(batches: readonly Batch[]): Promise<void>;
  fail(damage: LogCorrupt): void;
}

const changesTimelines: ReadonlySet<EventType> = new Set([
  ...changesMutedWords,
  ...(['PostCreated', 'PostEdited', 'PostDeleted', 'PostReposted', 'RepostUndone', 'ProfileChanged'] as const),
  ...(['UserFollowed', 'UserUnfollowed', 'UserBlocked', 'UserUnblocked', 'UserMuted', 'UserUnmuted'] as const),
  ...changesTags,
  ...(['AccountSuspended', 'AccountRestored', 'AccountDeleted', 'AccountLimited', 'AccountUnlimited'] as const),
]);
const endsSessions: ReadonlySet<EventType> = new Set(['PasswordChanged', 'SessionsEnded', 'AccountSuspended', 'AccountDeleted']);
const changesThreads: readonly EventType[] = ['AnswerRuleChanged', 'AnswerHidden', 'AnswerUnhidden'];
const matters: ReadonlySet<EventType> = new Set([
  ...changesTimelines,
  ...changesThreads,
  ...changesFollowers,
  ...changesListTimeline,
  ...endsSessions,
  ...changesPost,
  'PostLiked',
  'PostUnliked',
  'MessageSent',
  'MessageDeleted',
  ...(['ModerationDecided', 'MeasuresEnded', 'AppealAnswered', 'ReportClosed', 'RoleGiven', 'RoleTaken', 'ResetLinkGiven'] as const),
  'MessageLiked',
  'MessageUnliked',
]);

/** With so many commits waiting for the live feed, the log is read no further. */
const unpushedCommitsMax = 1_000;

/** Pauses after a failure of the log or the database: the first, and the longest. */
const firstPauseMs = 50;
const longestPauseMs = 2_000;

export class Follower {
  readonly memory: FollowedIndex;
  readonly #ports: FollowerPorts;
  readonly #closing = new AbortController();
  #position: Position;
  #running: Promise<unknown> | undefined;
  #pushing: Promise<void> = Promise.resolve();
  #unpushed: Batch[] = [];

  constructor(ports: FollowerPorts) {
    this.#ports = ports;
    this.#position = startOfLog(ports.log.id);
    this.memory = new FollowedIndex(ports, this);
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
    const events = logged.some(({ event }) => changesFollowers.includes(event.type)) ? await this.#heedLocks(logged) : logged;
    if (this.isClosed) return;
    const projectedAt = clock.now();

    const loggedOut = events.filter(({ event }) => endsSessions.has(event.type));
    if (loggedOut.length > 0) sessions?.checkAgain(new Set(loggedOut.map(({ user }) => user)));

    this.#position = end;
    this.#ports.mutedWords?.take(events, end);
    this.memory.updateFacts(commits);
    await this.memory.take(events, end);

    this.#unpushed.push({ commits, events, end, committedAt, projectedAt });
    if (this.#unpushed.length === 1) this.#pushing = this.#pushing.then(() => this.#push(feed));
    if (this.#unpushed.reduce((sum, batch) => sum + batch.commits.length, 0) >= unpushedCommitsMax)
      await this.memory.standStill(this.#pushing);
  }

  async #heedLocks(logged: readonly Happened[]): Promise<Happened[]> {
    const asked = logged.filter(({ event }) => mayBeginFollows.includes(event.type));
    const begun = new Map<Happened, readonly UserId[]>();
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

/** Events that are kept while the index loads. With more, it loads again. */
const missedEventsMax = 500_000;

/** Of those, so many are taken in before requests have a turn. */
const missedEventsPerTurn = 2_000;

/** Keeps the index up to date. It begins with what the tables hold, and then takes what the follower has passed in the meantime. */
export class FollowedIndex {
  /** Undefined while it is being loaded. */
  index: TimelineIndex | undefined;
  /** The first page that wants them puts them here. */
  facts: IndexedHydrationCache | undefined;
  /** The log has more, and the read model may have applied it a moment ago. */
  isWaiting = false;
  readonly #ports: FollowerPorts;
  readonly #follower: Follower;
  readonly #waiters = new Set<{ readonly position: Position; readonly answer: (reached: boolean) => void }>();
  /** Undefined unless it is being loaded. */
  #missed: Happened[] | undefined;
  #onDropped: (() => void) | undefined;
  #standsStill = false;

  constructor(ports: FollowerPorts, follower: Follower) {
    this.#ports = ports;
    this.#follower = follower;
  }

  /** Returns when the follower closes. */
  async keepLoaded(): Promise<void> {
    while (this.#ports.bytesMax > 0 && !this.#follower.isClosed) {
      if (this.index !== undefined) await new Promise<void>((resolve) => (this.#onDropped = resolve));
      else await this.#follower.retry('load the index of timelines', () => this.#load().finally(() => (this.#missed = undefined)));
    }
  }

  /** Does nothing if another index has taken the place of `outdated` already. */
  reload(outdated: TimelineIndex | undefined): void {
    if (this.index !== outdated) return;
    this.index = undefined;
    this.facts = undefined;
    this.#giveUpWaiters();
    this.#onDropped?.();
  }

  /** No batch comes before `work` has ended. Nobody waits for one meanwhile. */
  async standStill(work: Promise<void>): Promise<void> {
    this.#standsStill = true;
    this.#giveUpWaiters();
    await work;
    this.#standsStill = false;
  }

  #giveUpWaiters(): void {
    for (const waiter of this.#waiters) waiter.answer(false);
  }

  /** False after `timeoutMs`, or as soon as waiting is of no use. */
  waitFor(position: Position, timeoutMs: number): Promise<boolean> {
    if (this.#standsStill) return Promise.resolve(false);
    return new Promise((resolve) => {
      const waiter = { position, answer: (reached: boolean) => (this.#waiters.delete(waiter), cancel(), resolve(reached)) };
      const cancel = this.#ports.clock.after(timeoutMs, () => waiter.answer(false));
      this.#waiters.add(waiter);
    });
  }

  updateFacts(commits: readonly RecordedCommit[]): void {
    const { facts } = this;
    if (facts === undefined) return;
    const logId = this.#ports.log.id;
    for (const { commit, stream, time, events } of commits) {
      const user = userOfStream(stream);
      const hold = user && events.every((event, index) => facts.take(event, user, { logId, commit, index }, time));
      if (!hold) this.facts = undefined;
    }
  }

  /** Never rejects: pushes go on without an index. */
  async take(events: readonly Happened[], end: Position): Promise<void> {
    const { index } = this;
    if (index === undefined) {
      for (const each of events) this.#missed?.push(each);
      if (this.#missed && this.#missed.length > missedEventsMax) this.#missed = undefined;
      return;
    }
    try {
      await this.#apply(index, events, end);
    } catch (error) {
      this.#ports.logger.warn({ err: error }, 'the index of timelines could not take a batch; it is loaded again');
      this.reload(index);
    }
    for (const waiter of this.#waiters) if (index.hasReached(waiter.position)) waiter.answer(true);
  }

  async #load(): Promise<void> {
    const { log, database, bytesMax, postsBytesMax } = this.#ports;
    const follower = this.#follower;
    const from = follower.position;
    const missed: Happened[] = (this.#missed = []);
    await follower.waitForReadModel(from);
    if (follower.isClosed) return;
    const snapshot = { isolation: 'repeatable read', readOnly: true, unlimited: true } as const;
    const index = await database.transaction(snapshot, (session) =>
      loadTimelineIndex(follower.whileOpen(session), log, bytesMax, { postsBytesMax }),
    );
    if (from.commit > 0) checkNotBehind(index.position, [{ position: from }]);
    while (missed.length > 0 && !follower.isClosed) {
      await nextTurn();
      const events = missed.splice(0, missedEventsPerTurn);
      // The follows that an unlocking begins share its position.
      while (missed[0]?.position === events.at(-1)!.position) events.push(missed.shift()!);
      await this.#apply(index, events, events.at(-1)!.position);
    }
    if (follower.isClosed) return;
    if (this.#missed === undefined) throw new Error(`more than ${missedEventsMax} events came meanwhile`);
    if (follower.position.commit > 0 && !index.hasReached(follower.position)) index.position = follower.position;
    this.index = index;
    this.#tell(index);
  }

  async #apply(index: TimelineIndex, all: readonly Happened[], end: Position): Promise<void> {
    // The tables may have been ahead of the follower.
    if (index.hasReached(end)) return;
    const events = all.filter(({ event, position }) => changesTimelines.has(event.type) && !index.hasReached(position));
    const made = events.map(({ event, user, position, time, posted }) => {
      const author = posted && index.author(user);
      return author && event.type === 'PostCreated' ? rowOfNewPost(event, author, position, time) : undefined;
    });
    // Reposts, and posts of new authors. Also of those who are away: they may come back.
    const unknown = events.flatMap(({ posted }, at) => (posted && !made[at] ? posted : []));
    const read = await this.#follower.readRows(unknown, 'postsOfAllAsOf');
    for (const [at, happened] of events.entries()) {
      const { event, user, position, posted } = happened;
      if (event.type === 'PostEdited') index.edit(event, happened.time);
      if (event.type === 'PostDeleted') happened.deleted = index.entries.find(event.postId);
      if (posted === undefined) index.apply(event, user, position);
      const row = posted && (made[at] ?? read.get(posted));
      if (row === undefined) continue;
      const entry = new Entry(index.withSharedAuthor(row), posted!.repost);
      index.add(entry);
      index.addPublic(entry);
      if (!index.relations.isInactive(row.author.id) && !index.relations.limited.has(row.author.id)) happened.entry = entry;
    }
    index.shrinkTo(index.roomWithin(this.#ports.bytesMax, this.#ports.postsBytesMax));
    index.position = end;
  }

  #tell({ relations, entries, bytes: used }: TimelineIndex): void {
    const { bytesMax, logger } = this.#ports;
    const [neededMb, usedMb, givenMb] = [relations.bytes, used, bytesMax].map((bytes) => Math.ceil(bytes / 1024 ** 2));
    if (relations.bytes < bytesMax)
      logger.info({ ...relations.size, entries: entries.count, usedMb, givenMb }, 'timelines are read from memory');
    else
      logger.warn(
        { ...relations.size, neededMb, givenMb },
        'who follows whom takes all memory for timelines, so PostgreSQL gives home timelines: set --timeline-memory above what is needed',
      );
  }
}

function eventsOf(logId: LogId, commits: readonly RecordedCommit[]): Happened[] {
  const found: Happened[] = [];
  for (const { commit, stream, time, events } of commits) {
    const user = userOfStream(stream);
    if (user === undefined) continue;
    for (const [index, event] of events.entries()) {
      if (!matters.has(event.type)) continue;
      const position = { logId, commit, index };
      const repost = event.type === 'PostReposted' ? { by: user, at: time } : null;
      const isEntry = (event.type === 'PostCreated' && !event.history) || event.type === 'PostReposted';
      const posted = isEntry ? { postId: event.postId, ownerId: user, position, repost } : undefined;
      found.push({ event, user, position, time, posted, entry: undefined });
    }
  }
  return found;
}

/** The read model had applied all of them. If it is behind them now, a crash of the database took rows back: a missing one is not gone. */
export function checkNotBehind(position: Position | null, items: readonly { readonly position: Position }[]): void {
  const behind = items.some((item) => position === null || comparePositions(position, item.position) < 0);
  if (behind) throw new Error('the read model has lost what it had shown');
}
