/** Answers many who ask at the same time with one read. It begins after all of them have asked, so that none gets an old answer. */
export class SharedRead<Answer> {
  readonly #read: () => Promise<Answer>;
  #running: Promise<Answer> | undefined;
  #next: Promise<Answer> | undefined;

  constructor(read: () => Promise<Answer>) {
    this.#read = read;
  }

  ask(): Promise<Answer> {
    if (this.#running === undefined) return this.#begin();
    return (this.#next ??= this.#running.then(
      () => this.#begin(),
      () => this.#begin(),
    ));
  }

  #begin(): Promise<Answer> {
    this.#next = undefined;
    const running = this.#read();
    this.#running = running;
    const end = () => {
      if (this.#running === running) this.#running = undefined;
    };
    running.then(end, end);
    return running;
  }
}
