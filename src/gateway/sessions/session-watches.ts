import type { Session } from './sessions.ts';

interface Watch {
  readonly session: Session;
  readonly onEnd: () => void;
}

/** Runs callbacks when a session ends, so that its subscriptions can be closed. */
export class SessionWatches {
  readonly #watches = new Map<string, Set<Watch>>();

  get size(): number {
    return this.#watches.size;
  }

  sessionIds(): string[] {
    return [...this.#watches.keys()];
  }

  /** Returns a function that removes the watch. */
  add(session: Session, onEnd: () => void): () => void {
    const { sessionId } = session;
    const watch = { session, onEnd };
    const watches = this.#watches.get(sessionId) ?? new Set();
    this.#watches.set(sessionId, watches.add(watch));
    return () => {
      watches.delete(watch);
      if (watches.size === 0 && this.#watches.get(sessionId) === watches) this.#watches.delete(sessionId);
    };
  }

  ended(sessionId: string): void {
    const watches = this.#watches.get(sessionId) ?? [];
    this.#watches.delete(sessionId);
    for (const { onEnd } of watches) onEnd();
  }

  endExpired(now: number): void {
    for (const [sessionId, [first]] of this.#watches) if (first && first.session.expiresAt <= now) this.ended(sessionId);
  }
}
