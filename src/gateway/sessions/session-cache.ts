import { LRUCache } from 'lru-cache';
import type { FoundSession } from './session-table.ts';
import type { UserId } from '../../events/ids.ts';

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
