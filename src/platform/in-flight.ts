/** Counts the work that is under way, so that closing can wait for it. */
export interface InFlight {
  readonly count: number;
  /** Returns the work itself. */
  add<W extends Promise<unknown>>(work: W): W;
  /** Resolves once nothing is under way, also where work failed. It waits for work that begins in the meantime too. */
  ended(): Promise<void>;
}

export function createInFlight(): InFlight {
  let waiting: (() => void)[] = [];

  const end = () => {
    inFlight.count -= 1;
    if (inFlight.count > 0) return;
    const resolves = waiting;
    waiting = [];
    for (const resolve of resolves) resolve();
  };

  const inFlight = {
    count: 0,
    add<W extends Promise<unknown>>(work: W): W {
      inFlight.count += 1;
      work.then(end, end);
      return work;
    },
    ended: () =>
      new Promise<void>((resolve) => {
        if (inFlight.count === 0) resolve();
        else waiting.push(resolve);
      }),
  };
  return inFlight;
}
