import { SharedWork } from '../../../platform/tracing/shared-work.ts';

/** Lets concurrent callers share one read. The read starts after all of them have called, so none receives a stale result. */
export class SharedRead<Value> {
  readonly #read: () => Promise<Value>;
  readonly #work = new SharedWork();
  #running: Promise<Value> | undefined;
  #next: Promise<Value> | undefined;

  constructor(read: () => Promise<Value>) {
    this.#read = read;
  }

  read(): Promise<Value> {
    this.#work.join();
    if (this.#running === undefined) return this.#start();
    return (this.#next ??= this.#running.then(
      () => this.#start(),
      () => this.#start(),
    ));
  }

  #start(): Promise<Value> {
    this.#next = undefined;
    const running = this.#work.run(this.#read);
    this.#running = running;
    const end = () => {
      if (this.#running === running) this.#running = undefined;
    };
    running.then(end, end);
    return running;
  }
}
