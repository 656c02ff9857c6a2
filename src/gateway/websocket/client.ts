import type { Duplex } from 'node:stream';
import { limits } from '../../config/limits.ts';
import type { ClientInfo } from '../context.ts';
import type { SignedIn } from '../sessions/sessions.ts';
import { whenClosed } from '../connection-limit.ts';
import type { Outbox } from './outbox.ts';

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
