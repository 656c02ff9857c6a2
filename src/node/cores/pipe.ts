import { AssertionError } from 'node:assert';
import * as log from '../../events/event-log.ts';
import * as transport from '../../transport/transport.ts';

/** A set of single-argument functions. Arguments and results are serialized as JSON. */
type Service = Record<string, (given: never) => unknown>;

/** The client-side proxy of a service. */
export type Remote<S extends Service> = {
  readonly [Name in keyof S]: (...given: Parameters<S[Name]>) => Promise<Awaited<ReturnType<S[Name]>>>;
};

export type Frame =
  /** A call, with its argument in `given`. A call without an id expects no reply. */
  | { readonly id?: number; readonly service: string; readonly name: string; readonly given: unknown }
  | { readonly id: number; readonly result?: unknown; readonly failure?: Failure };

/** One end of a bidirectional RPC pipe between two processes of a node. Calls start in the order in which they were made. */
export class Pipe {
  readonly #send: (frames: readonly Frame[]) => void;
  readonly #services = new Map<string, Service>();
  readonly #pending = new Map<number, { resolve(result: unknown): void; reject(error: Error): void }>();
  readonly #closing = new AbortController();
  readonly closed = this.#closing.signal;
  #unsent: Frame[] = [];
  #lastId = 0;

  constructor(send: (frames: readonly Frame[]) => void) {
    this.#send = send;
  }

  serve<S extends Service>(name: string, service: S): S {
    this.#services.set(name, service);
    return service;
  }

  remote<S extends Service>(service: string): Remote<S> {
    return new Proxy({} as Remote<S>, { get: (_, name: string) => (given: unknown) => this.#call(service, name, given) });
  }

  /** Returns a proxy for calls that cannot fail and need no reply, which saves waking this process again. */
  oneWay<S extends Service>(service: string): { readonly [Name in keyof S]: (...given: Parameters<S[Name]>) => void } {
    return new Proxy({} as never, { get: (_, name: string) => (given: unknown) => this.#post({ service, name, given }) });
  }

  receive(frames: readonly Frame[]): void {
    for (const frame of frames) {
      if ('service' in frame) void this.#handleCall(frame);
      else {
        const pending = this.#pending.get(frame.id);
        this.#pending.delete(frame.id);
        if (frame.failure) pending?.reject(deserializeError(frame.failure));
        else pending?.resolve(frame.result);
      }
    }
  }

  /** Fails all pending and future calls with `reason`. Called when the other process has exited. */
  close(reason: Error): void {
    this.#closing.abort(reason);
    for (const pending of this.#pending.values()) pending.reject(reason);
    this.#pending.clear();
  }

  #call(service: string, name: string, given: unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.closed.throwIfAborted();
      const id = ++this.#lastId;
      this.#pending.set(id, { resolve, reject });
      this.#post({ id, service, name, given });
    });
  }

  async #handleCall({ id, service, name, given }: Extract<Frame, { service: string }>): Promise<void> {
    try {
      const result = await this.#services.get(service)![name]!(given as never);
      if (id !== undefined) this.#post({ id, result });
    } catch (error) {
      if (id === undefined) throw error;
      this.#post({ id, failure: serializeError(error) });
    }
  }

  /** Writes are the most expensive step, so all frames from one event loop iteration are sent together. */
  #post(frame: Frame): void {
    if (this.#unsent.push(frame) > 1) return;
    setImmediate(() => {
      const frames = this.#unsent;
      this.#unsent = [];
      if (!this.closed.aborted) this.#send(frames);
    });
  }
}

/** The error classes that survive serialization. Subclasses must precede their base classes. */
const errorClasses = [
  log.WrongExpectedVersion,
  log.AppendOutcomeUnknown,
  log.LogUnavailable,
  log.LogEndLost,
  log.LogCorrupt,
  log.PositionOfAnotherLog,
  transport.NoResponders,
  transport.RequestTimeout,
  transport.TransportClosed,
  AssertionError,
  Error,
];

interface Failure {
  /** Index in `errorClasses`. */
  readonly kind: number;
  readonly fields: object;
}

function serializeError(thrown: unknown): Failure {
  const error = thrown instanceof Error ? thrown : new Error(String(thrown));
  const texts = Object.fromEntries(Object.entries(error).filter(([, value]) => typeof value === 'string'));
  const { name, message, stack } = error;
  return { kind: errorClasses.findIndex((each) => error instanceof each), fields: { ...texts, name, message, stack } };
}

function deserializeError({ kind, fields }: Failure): Error {
  return Object.assign(Object.setPrototypeOf(new Error(), errorClasses[kind]!.prototype) as Error, fields);
}
