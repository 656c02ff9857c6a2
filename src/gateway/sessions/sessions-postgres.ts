import { hash } from 'node:crypto';
import DataLoader from 'dataloader';
import { LRUCache } from 'lru-cache';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { Random } from '../../platform/random.ts';
import { startCleanUp } from './clean-up.ts';
import { createSessionTable, newsChannel } from './session-table.ts';
import type { FoundSession } from './session-table.ts';
import { SessionWatches } from './session-watches.ts';
import type { Sessions, SignedIn } from './sessions.ts';
import { apiError } from '../errors.ts';
import { alone } from '../siblings.ts';
import type { Siblings } from '../siblings.ts';
import type { UserId } from '../../events/ids.ts';

/** How long good sessions are remembered after the last request that used any. */
const sessionsRememberedMs = 60_000;

/** How exactly a user is told when a session was last used. More would cost a statement more often. */
const lastUsedResolutionMs = 3_600_000;

/** Those of apps begin with `sa_`. So gateways of earlier versions, which know no scopes, refuse them. */
const tokenPattern = /^s[ta]_[A-Za-z0-9_-]{43}$/;

const never = Number.MAX_SAFE_INTEGER;

/** Sessions in PostgreSQL. A gateway remembers good ones for as long as it surely hears of every session that ends. */
export function createPostgresSessions(ports: {
  database: Database;
  clock: Clock;
  random: Random;
  logger: Logger;
  /** SQL of a boolean over a row of `starling.sessions`: has the log ended it? */
  isEnded?: string | undefined;
  siblings?: Siblings;
}): Sessions & { close(): Promise<void> } {
  const { clock, random, siblings = alone } = ports;
  const table = createSessionTable(ports.database, ports.isEnded);
  // While news are late, each request needs a look-up. That is when the process has too little CPU, so those that were read together share a statement.
  const lookUps = new DataLoader(table.find, { cache: false, batchScheduleFn: (send) => void setImmediate(send) });
  const cache = new SessionCache((sessionId) => lookUps.load(sessionId));
  const watches = new SessionWatches();
  /** A watched session may have ended without our hearing of it. */
  let unsure = false;
  let lastUsedMs = clock.monotonicMs();

  const news = startSessionNews(ports, {
    isNeeded() {
      if (cache.size > 0 && clock.monotonicMs() - lastUsedMs > sessionsRememberedMs) cache.clear();
      return cache.size > 0 || watches.size > 0;
    },
    ended,
    missed() {
      cache.clear();
      unsure = true;
    },
    async beat() {
      watches.endExpired(clock.now());
      if (unsure) await checkWatched();
    },
  });
  const cleanUp = startCleanUp(ports);
  // Within one node a log-out holds at once, also on the client's other connections.
  const tellEnded = siblings.inEach('sessions ended', (sessionIds: readonly string[]) => sessionIds.forEach(ended));

  function ended(sessionId: string): void {
    cache.forget(sessionId);
    watches.ended(sessionId);
  }

  /** Looks at all watched sessions in one statement. */
  async function checkWatched(): Promise<void> {
    unsure = false;
    const watched = watches.sessionIds();
    if (watched.length === 0) return;
    try {
      const existing = await table.existing(watched);
      for (const sessionId of watched) if (!existing.has(sessionId)) ended(sessionId);
    } catch (cause) {
      unsure = true;
      throw cause;
    }
  }

  /** Nobody waits for it, and nobody needs to hear that it failed: the next request tries again. */
  function noteUse(session: FoundSession, now: number): void {
    cache.use(session, now);
    table.used(session.sessionId, now).catch(() => cache.use(session, session.usedAt));
  }

  return {
    async open(userId, opening = {}) {
      const { app } = opening;
      const token = `${app ? 'sa' : 'st'}_${Buffer.from(random.bytes(32)).toString('base64url')}`;
      const now = clock.now();
      const session = { userId, sessionId: sessionIdOf(token), expiresAt: app ? never : now + limits.sessionMs, app };
      await table.insert(session, now, opening);
      return { token, session };
    },

    async find(token) {
      if (!tokenPattern.test(token)) return null;
      const sessionId = sessionIdOf(token);
      lastUsedMs = clock.monotonicMs();
      let session = (news.isFresh() && cache.get(sessionId)) || null;
      if (session === null) {
        session = await cache.lookUp(sessionId);
        news.wake();
      }
      const now = clock.now();
      if (session === null || session.expiresAt <= now) return null;
      if (now - session.usedAt > lastUsedResolutionMs) noteUse(session, now);
      return session;
    },

    list: (userId) => table.list(userId, clock.now()),

    checkAgain(users) {
      if (users === undefined) cache.clear();
      else cache.forgetUsers(users);
      if (watches.size > 0) unsure = true;
    },

    async end(sessionId) {
      await table.end(sessionId);
      await tellEnded([sessionId]);
    },

    async endAll(userId, before, keptId) {
      await tellEnded(await table.endAll(userId, before, keptId));
    },

    onEnd(session, callback) {
      const stop = watches.add(session, callback);
      // It may have ended since it was found. The next heartbeat looks.
      unsure = true;
      news.wake();
      return stop;
    },

    async close() {
      await Promise.all([news.close(), cleanUp.stop()]);
    },
  };
}

function sessionIdOf(token: string): string {
  return hash('sha256', token, 'base64url');
}

/** Longer than every token that we make. A longer one need not be hashed. */
const bearerPattern = /^bearer +([\x21-\x7e]{1,200}) *$/i;

/**
 * The session that an `Authorization` header opens; null without a header. @throws UNAUTHENTICATED for a token that opens none: an answer as if nobody
 * had signed in would hide from a client that its session has ended. @throws FORBIDDEN for the token of an app.
 */
export async function findSession(sessions: Sessions, authorization: string | undefined | null): Promise<SignedIn | null> {
  const session = await findScopedSession(sessions, authorization);
  if (session?.app) throw apiError('FORBIDDEN', 'The token of an app opens only the API for apps. Log in to get one for this API.');
  return session;
}

/** The same for callers that hold an app to its scopes. */
export async function findScopedSession(sessions: Sessions, authorization: string | undefined | null): Promise<SignedIn | null> {
  if (authorization === undefined || authorization === null || authorization === '') return null;
  const token = bearerPattern.exec(authorization)?.[1];
  const session = token === undefined ? null : await sessions.find(token);
  if (session === null) throw apiError('UNAUTHENTICATED', 'This session has ended, or the token is not one of ours. Log in again.');
  return session;
}

/** Sessions that one gateway remembers as good. */
const sessionsRememberedMax = 50_000;

interface LookUp {
  readonly found: Promise<FoundSession | null>;
  /** The session ended while its row was on the way here. */
  ended: boolean;
}

/** Good sessions of earlier requests, so that most requests cost no statement. */
export class SessionCache {
  readonly #find: (sessionId: string) => Promise<FoundSession | null>;
  readonly #sessions = new LRUCache<string, FoundSession>({ max: sessionsRememberedMax });
  readonly #lookUps = new Map<string, LookUp>();

  /** `find`: reads the session from the database. */
  constructor(find: (sessionId: string) => Promise<FoundSession | null>) {
    this.#find = find;
  }

  get size(): number {
    return this.#sessions.size;
  }

  get(sessionId: string): FoundSession | undefined {
    return this.#sessions.get(sessionId);
  }

  /** The session was used: remembers when, if it is remembered at all. */
  use(session: FoundSession, usedAt: number): void {
    if (this.#sessions.has(session.sessionId)) this.#sessions.set(session.sessionId, { ...session, usedAt });
  }

  /** Reads the session and remembers it. Requests that come at the same time share one statement. */
  lookUp(sessionId: string): Promise<FoundSession | null> {
    const running = this.#lookUps.get(sessionId);
    if (running && !running.ended) return running.found;
    const lookUp: LookUp = { ended: false, found: this.#find(sessionId).then((session) => this.#remember(lookUp, session)) };
    this.#lookUps.set(sessionId, lookUp);
    const done = () => {
      if (this.#lookUps.get(sessionId) === lookUp) this.#lookUps.delete(sessionId);
    };
    lookUp.found.then(done, done);
    return lookUp.found;
  }

  forget(sessionId: string): void {
    this.#sessions.delete(sessionId);
    const lookUp = this.#lookUps.get(sessionId);
    if (lookUp) lookUp.ended = true;
  }

  forgetUsers(users: ReadonlySet<UserId>): void {
    for (const [sessionId, { userId }] of this.#sessions.entries()) if (users.has(userId)) this.#sessions.delete(sessionId);
    // Whose these are is not known yet.
    for (const lookUp of this.#lookUps.values()) lookUp.ended = true;
  }

  clear(): void {
    this.#sessions.clear();
    for (const lookUp of this.#lookUps.values()) lookUp.ended = true;
  }

  #remember(lookUp: LookUp, session: FoundSession | null): FoundSession | null {
    // A row that was read before the session ended may answer this one request, which is within the promised second. It must not be remembered.
    if (session !== null && !lookUp.ended) this.#sessions.set(session.sessionId, session);
    return session;
  }
}

// Tells each gateway which sessions have ended, with LISTEN and NOTIFY of PostgreSQL. It is in one of three states:
//
// Asleep: this gateway neither remembers nor watches a session.
// Listening: it sends itself a heartbeat every 250 ms. PostgreSQL delivers notifications in the order of their commits, so a heartbeat that came back
// proves that all earlier news have come too.
// Interrupted: the connection broke, or heartbeats do not come back. News may have been missed, so remembered sessions count no more.

/** How often a gateway sends itself a heartbeat while it remembers sessions: three times within `newsAgeMaxMs`. */
export const sessionHeartbeatMs = 250;

/** How old the last news may be while remembered sessions count. With what a look-up takes it stays below the promised second. */
const newsAgeMaxMs = 900;

/** When a heartbeat has not come back for this long, the gateway listens on a new connection. */
const heartbeatTimeoutMs = 5_000;

export interface SessionNews {
  /** True when no session can have ended more than `newsAgeMaxMs` ago without this gateway knowing. */
  isFresh(): boolean;
  /** News are needed now: begin, if asleep. */
  wake(): void;
  close(): Promise<void>;
}

interface Listener {
  isNeeded(): boolean;
  ended(sessionId: string): void;
  /** News may have been missed. */
  missed(): void;
  /** Called with each heartbeat. */
  beat(): Promise<void>;
}

export function startSessionNews(
  ports: { database: Database; clock: Clock; random: Random; logger: Logger },
  listener: Listener,
): SessionNews {
  const { database, clock, logger } = ports;
  const self = Buffer.from(ports.random.bytes(9)).toString('base64url');
  const heartbeats = new Heartbeats();
  const closing = new AbortController();
  let failing = false;
  let stopListening: (() => Promise<void>) | undefined;
  let wakeUp: () => void = () => undefined;
  const running = run();

  async function run(): Promise<void> {
    while (!closing.signal.aborted) {
      if (!listener.isNeeded()) {
        await new Promise<void>((resolve) => (wakeUp = resolve));
        continue;
      }
      try {
        if (heartbeats.areOverdue(clock.monotonicMs())) interrupted(new Error('heartbeats do not come back'));
        stopListening ??= await listen();
        await sendHeartbeat();
        await listener.beat();
        failing = false;
      } catch (cause) {
        if (!failing) logger.warn({ error: messageOf(cause) }, 'no news of ended sessions: every token is looked up until they come again');
        failing = true;
      }
      await clock.sleep(sessionHeartbeatMs, closing.signal);
    }
  }

  async function listen(): Promise<() => Promise<void>> {
    let isLost = false;
    const stop = await database.listen(newsChannel, hear, (cause) => {
      isLost = true;
      interrupted(cause);
    });
    if (isLost) throw new Error('the connection that listens was lost at once');
    // Sessions that were remembered before may have ended without news.
    listener.missed();
    return stop;
  }

  async function sendHeartbeat(): Promise<void> {
    const number = heartbeats.sent(clock.monotonicMs());
    await database.query({ name: 'session-beat', text: 'select pg_notify($1, $2)', values: [newsChannel, `beat ${self} ${number}`] });
  }

  function hear(payload: string): void {
    const [kind, about, number] = payload.split(' ');
    if (kind === 'ended' && about !== undefined) listener.ended(about);
    if (kind === 'beat' && about === self) heartbeats.cameBack(Number(number));
  }

  function interrupted(cause: unknown): void {
    logger.warn({ error: messageOf(cause) }, 'news of ended sessions were interrupted');
    heartbeats.reset();
    stopListening?.().catch(() => undefined);
    stopListening = undefined;
    listener.missed();
  }

  return {
    isFresh: () => heartbeats.newsAgeMs(clock.monotonicMs()) < newsAgeMaxMs,
    wake: () => wakeUp(),
    async close() {
      closing.abort();
      wakeUp();
      await running;
      await stopListening?.();
    },
  };
}

/** When heartbeats were sent, and which have come back. */
class Heartbeats {
  #count = 0;
  readonly #sentAt = new Map<number, number>();
  /** When the newest heartbeat that has come back was sent: all earlier news are here. */
  #newsAt = Number.NEGATIVE_INFINITY;

  /** Returns the number of the heartbeat. */
  sent(atMs: number): number {
    this.#count += 1;
    this.#sentAt.set(this.#count, atMs);
    return this.#count;
  }

  cameBack(number: number): void {
    this.#newsAt = this.#sentAt.get(number) ?? this.#newsAt;
    for (const sent of this.#sentAt.keys()) if (sent <= number) this.#sentAt.delete(sent);
  }

  newsAgeMs(nowMs: number): number {
    return nowMs - this.#newsAt;
  }

  areOverdue(nowMs: number): boolean {
    const [oldest] = this.#sentAt.values();
    return oldest !== undefined && nowMs - oldest > heartbeatTimeoutMs;
  }

  reset(): void {
    this.#sentAt.clear();
    this.#newsAt = Number.NEGATIVE_INFINITY;
  }
}

function messageOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}
