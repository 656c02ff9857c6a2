/**
 * Coordinates a node's gateway processes, so that they behave like one server. Every process registers the same named functions at startup.
 * Arguments and results are sent as JSON.
 */
export interface Siblings {
  /** Includes this process. */
  readonly count: number;
  readonly isFirst: boolean;
  /** Returns a function that always runs `work` in the first process. Use it for shared counters. */
  inFirst<Input, Result>(name: string, work: (input: Input) => Result): (input: Input) => Promise<Result>;
  /** Returns a function that runs `work` in every process, without waiting for a hung one. Use it for per-process caches. */
  inEach<Input>(name: string, work: (input: Input) => void): (input: Input) => Promise<void>;
}

export const noSiblings: Siblings = {
  count: 1,
  isFirst: true,
  inFirst: (_, work) => async (input) => work(input),
  inEach: (_, work) => async (input) => work(input),
};

/** One process's share of a node-wide limit. Connections are distributed round-robin. */
export const shareOf = (limit: number, { count }: Siblings = noSiblings): number => Math.max(1, Math.floor(limit / count));

/** A node-wide concurrency limit, both in total and per owner. */
export function createSlots(name: string, max: { readonly all: number; readonly each: number }, siblings = noSiblings) {
  const counts = new Map<string, number>();
  let total = 0;
  function add(owner: string, change: 1 | -1): void {
    const count = (counts.get(owner) ?? 0) + change;
    if (count > 0) counts.set(owner, count);
    else counts.delete(owner);
    total += change;
  }
  const free = siblings.inFirst(`free a slot of ${name}`, (owner: string) => add(owner, -1));
  return {
    take: siblings.inFirst(`take a slot of ${name}`, (owner: string) => {
      if (total >= max.all) return 'all in use';
      if ((counts.get(owner) ?? 0) >= max.each) return 'own in use';
      add(owner, 1);
      return 'taken';
    }),
    // This fails only if the first process has exited, in which case the slots are gone too.
    free: (owner: string) => free(owner).catch(() => undefined),
  };
}
