/**
 * The gateways of one node, each in a process of its own. Clients must not notice that they are several.
 * Each gateway names the same work at its start. What the work takes and gives travels as JSON.
 */
export interface Siblings {
  /** With this one. */
  readonly count: number;
  readonly isFirst: boolean;
  /** Whoever calls the result, `work` runs in the first gateway: for what is counted in one place. */
  inFirst<Given, Result>(name: string, work: (given: Given) => Result): (given: Given) => Promise<Result>;
  /** Whoever calls the result, `work` runs in every gateway: for what each remembers. One that hangs is not waited for. */
  inEach<Given>(name: string, work: (given: Given) => void): (given: Given) => Promise<void>;
}

export const alone: Siblings = {
  count: 1,
  isFirst: true,
  inFirst: (_, work) => async (given) => work(given),
  inEach: (_, work) => async (given) => work(given),
};

/** One gateway's share of a limit of the node. Connections are dealt out in turn. */
export const shareOf = (limit: number, { count }: Siblings = alone): number => Math.max(1, Math.floor(limit / count));

/** Bounds how much of something runs on the node at once: in all, and for each owner. */
export function createSlots(name: string, max: { readonly all: number; readonly each: number }, siblings = alone) {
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
    // It fails only when the first gateway is gone, and the slots with it.
    free: (owner: string) => free(owner).catch(() => undefined),
  };
}
