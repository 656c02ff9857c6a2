import { hash } from 'node:crypto';
import { SharedLoader } from '../shared-loader.ts';
import type { Clock } from '../../platform/clock.ts';
import { limits } from '../../config/limits.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { Random } from '../../platform/random.ts';
import { startCleanUp } from './clean-up.ts';
import { createSessionTable, lastUsedResolutionMs } from './session-table.ts';
import { SessionWatches } from './session-watches.ts';
import type { Sessions } from './sessions.ts';
import { noSiblings, type Siblings } from '../siblings.ts';
import { SessionCache } from './session-cache.ts';
import { startSessionInvalidations } from './session-invalidations.ts';

/** The cache is cleared after this long without an authenticated request. */
const cacheIdleMs = 60_000;

/**
 * App tokens start with `sa_` and delegated ones with `su_`. One with scopes starts with `ss_`.
 * The stored hash covers the prefix, so a client cannot change it.
 */
const tokenPattern = /^s[taus]_[A-Za-z0-9_-]{43}$/;

const never = Number.MAX_SAFE_INTEGER;

/** Stores sessions in PostgreSQL. A gateway uses its cache only while it is certain to receive every invalidation. */
export function createPostgresSessions(ports: {
  database: Database;
  clock: Clock;
  random: Random;
  logger: Logger;
  /** An SQL condition on a `starling.sessions` row that is true if an event has revoked the session. */
  isRevoked?: string | undefined;
  siblings?: Siblings;
}): Sessions & { close(): Promise<void> } {
  const { clock, random, siblings = noSiblings } = ports;
  const table = createSessionTable(ports.database, ports.isRevoked);
  // While invalidations lag, every request needs a lookup. That happens when the process is short of CPU, so lookups are batched.
  const lookups = new SharedLoader((sessionIds: readonly string[]) => table.find(sessionIds, clock.now()));
  const cache = new SessionCache((sessionId) => lookups.load(sessionId));
  const watches = new SessionWatches();
  /** Set when a watched session may have ended without a notification. */
  let needsRecheck = false;
  let lastUsedMs = clock.monotonicMs();

  const invalidations = startSessionInvalidations(ports, {
    isNeeded() {
      if (cache.size > 0 && clock.monotonicMs() - lastUsedMs > cacheIdleMs) cache.clear();
      return cache.size > 0 || watches.size > 0;
    },
    ended,
    missed() {
      cache.clear();
      needsRecheck = true;
    },
    async onHeartbeat() {
      watches.endExpired(clock.now());
      if (needsRecheck) await checkWatched();
    },
  });
  const cleanUp = startCleanUp(ports);
  // Within a node, a logout takes effect immediately, including on the client's other connections.
  const broadcastEnded = siblings.inEach('sessions ended', (sessionIds: readonly string[]) => sessionIds.forEach(ended));

  function ended(sessionId: string): void {
    cache.evict(sessionId);
    watches.ended(sessionId);
  }

  /** Rechecks all watched sessions in one query. */
  async function checkWatched(): Promise<void> {
    needsRecheck = false;
    const watched = watches.sessionIds();
    if (watched.length === 0) return;
    try {
      const existing = await table.existing(watched);
      for (const sessionId of watched) if (!existing.has(sessionId)) ended(sessionId);
    } catch (cause) {
      needsRecheck = true;
      throw cause;
    }
  }

  return {
    async open(userId, options = {}) {
      const { app, delegatedForMs, scopes } = options;
      const token = `${app ? 'sa' : scopes ? 'ss' : delegatedForMs ? 'su' : 'st'}_${Buffer.from(random.bytes(32)).toString('base64url')}`;
      const now = clock.now();
      const session = { userId, sessionId: sessionIdOf(token), expiresAt: app ? never : now + (delegatedForMs ?? limits.sessionMs), app };
      await table.insert(session, now, options);
      return { token, session };
    },

    async find(token) {
      if (!tokenPattern.test(token)) return null;
      const sessionId = sessionIdOf(token);
      lastUsedMs = clock.monotonicMs();
      let session = (invalidations.isFresh() && cache.get(sessionId)) || null;
      // The lookup also records the use.
      if (session === null || clock.now() - session.usedAt > lastUsedResolutionMs) {
        session = await cache.lookUp(sessionId);
        invalidations.wake();
      }
      if (session === null || session.expiresAt <= clock.now()) return null;
      if (token.startsWith('ss_')) return { ...session, isDelegated: true, scopes: session.scopes ?? [] };
      return token.startsWith('su_') ? { ...session, isDelegated: true } : session;
    },

    list: (userId) => table.list(userId, clock.now()),

    revalidate(users) {
      if (users === undefined) cache.clear();
      else cache.evictUsers(users);
      if (watches.size > 0) needsRecheck = true;
    },

    async end(sessionId) {
      const userId = await table.end(sessionId);
      await broadcastEnded([sessionId]);
      return userId;
    },

    async endAll(userId, before, exceptId) {
      await broadcastEnded(await table.endAll(userId, before, exceptId));
    },

    onEnd(session, callback) {
      const stop = watches.add(session, callback);
      // The session may have ended since it was looked up, so recheck it on the next heartbeat.
      needsRecheck = true;
      invalidations.wake();
      return stop;
    },

    async close() {
      await Promise.all([invalidations.close(), cleanUp.stop()]);
    },
  };
}

function sessionIdOf(token: string): string {
  return hash('sha256', token, 'base64url');
}
