import type { Duplex, Writable } from 'node:stream';
import { limits } from '../../config/limits.ts';
import type { ClientInfo } from '../context.ts';
import type { SignedIn } from '../sessions/sessions.ts';
import type { Clock } from '../../platform/clock.ts';
import { TimeSlice } from '../live/live-stream.ts';
import { hasCode } from '../errors.ts';
import type { ErrorMask } from '../error-mask.ts';
import { whenClosed } from '../connection-limit.ts';
import type { Pushed, Sink } from '../live/live-stream.ts';
import type { PendingOperation } from './pending-operation.ts';

/** What is used of a WebSocket. */
export interface Socket {
  readonly protocol: string;
  readonly readyState: number;
  send(data: Buffer | string, options: { binary: boolean; compress: boolean }): void;
  close(code: number, reason: string): void;
}

/** "Try again later" in the registry of RFC 6455. Clients connect again after it, and resume from their last cursor. */
export const tryAgainCode = 1013;

/** A connection that can take anything takes this much: so little is written to it in one turn of the event loop. */
const bytesAtOnce = 16 * 1024;

const open = 1;
const textFrame = { binary: false, compress: false };

/** An operation that is being started. */
export interface Starting {
  readonly id: string;
  /** The client has completed it, and started another one with the same id. */
  replaced: boolean;
}

/** One client and its WebSocket. `stream` is the connection below it: its buffer holds all that waits for the client. */
export class Client {
  readonly socket: Socket;
  readonly clientInfo: ClientInfo;
  session: SignedIn | null = null;
  /** Stops to wait for the end of the session. */
  forgetSession: () => void = () => undefined;
  /** Of the message that is being read. */
  messageBytes = 0;
  /** Operations that have no answer and no stream yet, also those that the client has completed: see operations.ts. */
  readonly starting = new Set<Starting>();
  readonly #stream: Duplex;
  readonly #outbox: Outbox;
  readonly #onTooSlow: () => void;
  #taken: Promise<void> | undefined;

  constructor(options: { socket: Socket; stream: Duplex; clientInfo: ClientInfo; outbox: Outbox; onTooSlow: () => void }) {
    this.socket = options.socket;
    this.#stream = options.stream;
    this.clientInfo = options.clientInfo;
    this.#outbox = options.outbox;
    this.#onTooSlow = options.onTooSlow;
  }

  whenClosed(): Promise<unknown> {
    return whenClosed(this.#stream);
  }

  get isOpen(): boolean {
    return this.socket.readyState === open;
  }

  /** For pushes. The caller looks at `room`, so that a client that does not read cannot fill the memory. */
  write(frame: Buffer | string): void {
    if (!this.isOpen) return;
    this.#outbox.hold(this.#stream);
    this.socket.send(frame, textFrame);
  }

  /** For answers, which cannot wait in line: closes the connection when too much waits. */
  writeOrClose(frame: string | undefined): void {
    if (frame !== undefined) this.write(frame);
    if (this.#stream.writableLength > limits.subscriberBufferBytesMax) this.closeAsTooSlow();
  }

  /**
   * Undefined while the connection takes what it is given; otherwise resolves when it has taken it. What stands in its buffer cannot be taken back, so that
   * everything else waits outside.
   */
  room(): Promise<void> | undefined {
    const { writableLength, writableCorked } = this.#stream;
    const isHeldBack = writableCorked > 0;
    if (writableLength === 0 || (isHeldBack && writableLength <= bytesAtOnce)) return undefined;
    return (this.#taken ??= new Promise((resolve) => {
      const done = () => {
        this.#taken = undefined;
        resolve();
      };
      // Nothing, behind all the rest.
      if (this.isOpen) this.#stream.write('', done);
      else this.#stream.once('close', done);
    }));
  }

  closeAsTooSlow(): void {
    if (!this.isOpen) return;
    this.#onTooSlow();
    this.socket.close(tryAgainCode, 'CONSUMER_TOO_SLOW');
  }
}

/**
 * Holds back what is written to a connection until the turn of the event loop is over. So all of it leaves in one system call, and system calls are most
 * of what a push costs.
 */
export function createOutbox(clock: Clock) {
  const held = new Set<Writable>();
  let sending = false;

  async function send(): Promise<void> {
    const slice = new TimeSlice(clock);
    // The set may grow while it is sent: a connection that is written to again stands at its end.
    for (const stream of held) {
      held.delete(stream);
      stream.uncork();
      const pause = slice.step();
      if (pause !== undefined) await pause;
    }
    sending = false;
  }

  return {
    hold(stream: Writable): void {
      if (held.has(stream)) return;
      held.add(stream);
      stream.cork();
      if (sending) return;
      sending = true;
      process.nextTick(() => void send());
    },
  };
}

export type Outbox = ReturnType<typeof createOutbox>;

export interface SocketSinkOptions {
  readonly client: Client;
  /** The client's id of the operation. */
  readonly id: string;
  readonly group: ExecutionGroup;
  readonly operation: PendingOperation;
  readonly onPushed: () => void;
  readonly maskError: ErrorMask;
}

/** Writes the `next` messages of graphql-transport-ws: the client's own id, then the payload that all share. */
export function createSocketSink({ client, id, group, operation, onPushed, maskError }: SocketSinkOptions): Sink<Pushed> {
  const prefix = Buffer.from(`{"id":${JSON.stringify(id)},"type":"next","payload":`);
  const write = (message: NextMessage): void => {
    client.write(message.frameFor(prefix));
    onPushed();
  };

  return {
    room: () => client.room(),
    deliver(item, isWanted) {
      const message = group.messageOf(item);
      if (message instanceof Promise) return message.then((made) => void (isWanted() && write(made)));
      write(message);
      return undefined;
    },
    ended(error) {
      group.leave();
      if (error === undefined) return operation.complete();
      if (!hasCode(error, 'CONSUMER_TOO_SLOW')) return operation.fail(error);
      // The library would tell it too late: the socket closes right behind it.
      client.write(JSON.stringify({ id, type: 'error', payload: [maskError(error)] }));
      operation.complete();
      client.closeAsTooSlow();
    },
  };
}

/** The payload of a `next` message, serialised once for all clients that get it. */
export class NextMessage {
  /** With the brace that closes the message. */
  readonly #payload: Buffer;
  #prefix: Buffer | undefined;
  #frame: Buffer | undefined;

  constructor(json: string) {
    this.#payload = Buffer.from(`${json}}`);
  }

  /** The whole message. `prefix` holds the client's id of the operation. Many clients count theirs from 1, and then share the whole frame. */
  frameFor(prefix: Buffer): Buffer {
    if (this.#frame === undefined || !this.#prefix?.equals(prefix)) {
      this.#frame = Buffer.concat([prefix, this.#payload]);
      this.#prefix = prefix;
    }
    return this.#frame;
  }
}

/** A subscriber's place in a group. */
export interface ExecutionGroup {
  messageOf(item: Pushed): NextMessage | Promise<NextMessage>;
  leave(): void;
}
