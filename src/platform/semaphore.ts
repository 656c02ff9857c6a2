/** Runs at most `concurrent` tasks at a time, and queues the others in FIFO order. */
export class Semaphore {
  readonly #concurrent: number;
  readonly #waiting: (() => void)[] = [];
  #running = 0;

  constructor(concurrent: number) {
    this.#concurrent = concurrent;
  }

  /** The number of running and queued tasks. */
  get size(): number {
    return this.#running + this.#waiting.length;
  }

  async run<T>(work: () => Promise<T>): Promise<T> {
    if (this.#running < this.#concurrent) this.#running += 1;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await work();
    } finally {
      // Pass the permit directly to the next task, so that a new caller cannot jump the queue.
      const next = this.#waiting.shift();
      if (next) next();
      else this.#running -= 1;
    }
  }
}
