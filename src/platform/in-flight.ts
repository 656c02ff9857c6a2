/** Tracks in-flight operations, so that shutdown can wait for them. */
export interface InFlight {
  readonly count: number;
  /** Tracks a promise and returns it unchanged. */
  add<W extends Promise<unknown>>(work: W): W;
  /** Resolves once all operations have settled, including any that are added while it waits. */
  drained(): Promise<void>;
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
    drained: () =>
      new Promise<void>((resolve) => {
        if (inFlight.count === 0) resolve();
        else waiting.push(resolve);
      }),
  };
  return inFlight;
}
