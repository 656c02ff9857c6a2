import { matches } from './subject-pattern.ts';

/** The size of the match cache, which is enough for all the shards of several sites. */
const cachedSubjectsMax = 4_096;

/** A registry of receivers by subject pattern. Matches are cached until a receiver is added or removed. */
export interface Receivers<Receiver extends { readonly subject: string }> {
  add(receiver: Receiver): void;
  remove(receiver: Receiver): void;
  clear(): void;
  all(): Receiver[];
  /** Returns the matching receivers in insertion order. */
  find(subject: string): Receiver[];
}

export function createReceivers<Receiver extends { readonly subject: string }>(): Receivers<Receiver> {
  const receivers = new Set<Receiver>();
  const cache = new Map<string, Receiver[]>();
  return {
    add(receiver) {
      receivers.add(receiver);
      cache.clear();
    },
    remove(receiver) {
      receivers.delete(receiver);
      cache.clear();
    },
    clear() {
      receivers.clear();
      cache.clear();
    },
    all: () => [...receivers],
    find(subject) {
      const cached = cache.get(subject);
      if (cached !== undefined) return cached;
      const matching = [...receivers].filter((receiver) => matches(receiver.subject, subject));
      if (cache.size >= cachedSubjectsMax) cache.clear();
      cache.set(subject, matching);
      return matching;
    },
  };
}
