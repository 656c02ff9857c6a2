import type { Clock } from './clock.ts';

export interface Lifetime {
  /** After this time, the value is still served while it is refreshed in the background. */
  readonly ttlMs: number;
  /** After this time, callers wait for the refresh. */
  readonly staleMsMax: number;
}

/** Loads a value on first use, with at most one read in progress. It does nothing while nobody asks. */
export class CachedValue<Value> {
  readonly #read: () => Promise<Value>;
  readonly #clock: Clock;
  readonly #lifetimeOf: (value: Value) => Lifetime;
  #cached: (Lifetime & { readonly value: Value; readonly loadedAt: number }) | undefined;
  #reading: Promise<Value> | undefined;

  constructor(read: () => Promise<Value>, clock: Clock, lifetimeOf: (value: NoInfer<Value>) => Lifetime) {
    this.#read = read;
    this.#clock = clock;
    this.#lifetimeOf = lifetimeOf;
  }

  async get(): Promise<Value> {
    if (this.#cached === undefined) return this.#refresh();
    const { value, loadedAt, ttlMs, staleMsMax } = this.#cached;
    const ageMs = this.#clock.monotonicMs() - loadedAt;
    if (ageMs >= staleMsMax) return this.#refresh();
    // After a failure, the next call tries again.
    if (ageMs >= ttlMs) this.#refresh().catch(() => undefined);
    return value;
  }

  clear(): void {
    this.#cached = undefined;
  }

  #refresh(): Promise<Value> {
    return (this.#reading ??= this.#read()
      .then((value) => {
        this.#cached = { value, loadedAt: this.#clock.monotonicMs(), ...this.#lifetimeOf(value) };
        return value;
      })
      .finally(() => (this.#reading = undefined)));
  }
}
