import { LRUCache } from 'lru-cache';
import { scaledCacheSize } from '../../platform/machine-memory.ts';
import type { FoundSession } from './session-table.ts';
import type { UserId } from '../../events/ids.ts';

const cachedSessionsMax = 50_000;

interface Lookup {
  readonly found: Promise<FoundSession | null>;
  /** Set if the session may have ended while the query was in flight. */
  ended: boolean;
}

/** Caches valid sessions, so that most requests need no database query. */
export class SessionCache {
  readonly #find: (sessionId: string) => Promise<FoundSession | null>;
  readonly #sessions = new LRUCache<string, FoundSession>({ maxSize: scaledCacheSize(cachedSessionsMax), sizeCalculation: () => 1 });
  readonly #lookups = new Map<string, Lookup>();

  /** `find` reads a session from the database. */
  constructor(find: (sessionId: string) => Promise<FoundSession | null>) {
    this.#find = find;
  }

  get size(): number {
    return this.#sessions.size;
  }

  get(sessionId: string): FoundSession | undefined {
    return this.#sessions.get(sessionId);
  }

  /** Loads and caches a session. Concurrent calls share one query. */
  lookUp(sessionId: string): Promise<FoundSession | null> {
    const running = this.#lookups.get(sessionId);
    if (running && !running.ended) return running.found;
    const lookup: Lookup = { ended: false, found: this.#find(sessionId).then((session) => this.#store(lookup, session)) };
    this.#lookups.set(sessionId, lookup);
    const done = () => {
      if (this.#lookups.get(sessionId) === lookup) this.#lookups.delete(sessionId);
    };
    lookup.found.then(done, done);
    return lookup.found;
  }

  evict(sessionId: string): void {
    this.#sessions.delete(sessionId);
    const lookup = this.#lookups.get(sessionId);
    if (lookup) lookup.ended = true;
  }

  evictUsers(users: ReadonlySet<UserId>): void {
    for (const [sessionId, { userId }] of this.#sessions.entries()) if (users.has(userId)) this.#sessions.delete(sessionId);
    // In-flight lookups could belong to any user.
    for (const lookup of this.#lookups.values()) lookup.ended = true;
  }

  clear(): void {
    this.#sessions.clear();
    for (const lookup of this.#lookups.values()) lookup.ended = true;
  }

  #store(lookup: Lookup, session: FoundSession | null): FoundSession | null {
    // A row read just before the session ended may serve this request, which is within the one-second revocation guarantee. It must not be
    // cached.
    if (session !== null && !lookup.ended) this.#sessions.set(session.sessionId, session);
    return session;
  }
}
