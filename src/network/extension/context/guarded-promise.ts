/**
 * A promise that is safe to ignore. Node ends the process on an unhandled rejection, so one forgotten `await` in an extension would
 * otherwise turn a failed statement into an outage. Promises that derive from it through `then`, `catch` and `finally` are guarded too.
 */
export class GuardedPromise<Value> extends Promise<Value> {
  static override readonly [Symbol.species] = Promise;
  readonly #onRejected: OnRejected;
  #isHandled = false;

  constructor(source: Promise<Value>, onRejected: OnRejected) {
    super((resolve) => resolve(source));
    this.#onRejected = onRejected;
    void super.then(undefined, (error: unknown) => onRejected(error, () => this.#isHandled));
  }

  // `await` calls this method too, because the promise is not a native one.
  // oxlint-disable-next-line unicorn/no-thenable
  override then<Fulfilled = Value, Rejected = never>(
    onFulfilled?: ((value: Value) => Fulfilled | PromiseLike<Fulfilled>) | null,
    onRejected?: ((reason: unknown) => Rejected | PromiseLike<Rejected>) | null,
  ): Promise<Fulfilled | Rejected> {
    this.#isHandled = true;
    return new GuardedPromise(super.then(onFulfilled, onRejected), this.#onRejected);
  }
}

/** `isHandled` is a function, because code can await a promise after it was rejected. */
type OnRejected = (error: unknown, isHandled: () => boolean) => void;
