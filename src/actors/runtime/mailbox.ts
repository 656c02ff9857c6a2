/** An actor's bounded FIFO queue. It allocates nothing while empty, because most mailboxes are empty most of the time. */
export class Mailbox<T extends object> {
  #waiting: T[] | undefined;
  #next = 0;

  /** The next item, without removing it. */
  get next(): T | undefined {
    return this.#waiting?.[this.#next];
  }

  get size(): number {
    return this.#waiting === undefined ? 0 : this.#waiting.length - this.#next;
  }

  /** Returns false if the mailbox is full. */
  offer(item: T, sizeMax: number): boolean {
    if (this.size >= sizeMax) return false;
    (this.#waiting ??= []).push(item);
    return true;
  }

  take(): T | undefined {
    const item = this.#waiting?.[this.#next++];
    // Release consumed items in bulk: when the mailbox is empty, or when they outnumber the remaining items.
    if (this.size === 0) {
      this.#waiting = undefined;
      this.#next = 0;
    } else if (this.#next > 32 && this.#next > this.size) {
      this.#waiting = this.#waiting!.slice(this.#next);
      this.#next = 0;
    }
    return item;
  }
}
