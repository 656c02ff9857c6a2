/**
 * Represents a subscription to graphql-ws as an iterator that yields nothing and ends with the subscription. Events are written directly to
 * the socket, which saves a promise for each. The library still handles ids, errors and closing.
 */
export class PendingOperation implements AsyncGenerator<never, undefined> {
  readonly #onReturn: () => void;
  readonly #end: Promise<IteratorResult<never, undefined>>;
  #resolve!: (result: IteratorResult<never, undefined>) => void;
  #reject!: (error: Error) => void;

  constructor(onReturn: () => void) {
    this.#onReturn = onReturn;
    this.#end = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    // Avoids an unhandled rejection if the operation fails before the library starts iterating.
    this.#end.catch(() => undefined);
  }

  complete(): void {
    this.#resolve({ value: undefined, done: true });
  }

  fail(error: Error): void {
    this.#reject(error);
  }

  next(): Promise<IteratorResult<never, undefined>> {
    return this.#end;
  }

  async return(): Promise<IteratorResult<never, undefined>> {
    this.complete();
    this.#onReturn();
    return { value: undefined, done: true };
  }

  async throw(error: Error): Promise<IteratorResult<never, undefined>> {
    this.fail(error);
    this.#onReturn();
    throw error;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.return();
  }
}
