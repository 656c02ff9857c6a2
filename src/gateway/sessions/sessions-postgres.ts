import { hash } from 'node:crypto';
import DataLoader from 'dataloader';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { Random } from '../../platform/random.ts';
import { startCleanUp } from './clean-up.ts';
import { createSessionTable } from './session-table.ts';
import type { FoundSession } from './session-table.ts';
import { SessionWatches } from './session-watches.ts';
import type { Sessions } from './sessions.ts';
import { alone } from '../siblings.ts';
import type { Siblings } from '../siblings.ts';
import { SessionCache } from './session-cache.ts';
import { startSessionInvalidations } from './session-invalidations.ts';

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
  isRevoked?: string | undefined;
  siblings?: Siblings;
}): Sessions & { close(): Promise<void> } {
  const { clock, random, siblings = alone } = ports;
  const table = createSessionTable(ports.database, ports.isRevoked);
  // While news are late, each request needs a look-up. That is when the process has too little CPU, so those that were read together share a statement.
  const lookUps = new DataLoader(table.find, { cache: false, batchScheduleFn: (send) => void setImmediate(send) });
  const cache = new SessionCache((sessionId) => lookUps.load(sessionId));
  const watches = new SessionWatches();
  /** A watched session may have ended without our hearing of it. */
  let unsure = false;
  let lastUsedMs = clock.monotonicMs();

  const news = startSessionInvalidations(ports, {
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
