import type { Duplex } from 'node:stream';
import { limits } from '../../config/limits.ts';
import type { ClientInfo } from '../context.ts';
import type { Session } from '../sessions/sessions.ts';
import { whenClosed } from '../connection-limit.ts';
import type { Outbox } from './outbox.ts';

/** The subset of the WebSocket interface that `Client` needs. */
export interface Socket {
  readonly protocol: string;
  readonly readyState: number;
  send(data: Buffer | string, options: { binary: boolean; compress: boolean }): void;
  close(code: number, reason: string): void;
}

/** The registered close code "Try Again Later". Clients reconnect and resume from their last cursor. */
export const tryAgainCode = 1013;

/** The amount to write per event loop turn. It is small enough for any writable socket to accept. */
const bytesPerTurn = 16 * 1024;

const open = 1;
const textFrame = { binary: false, compress: false };

/** An operation that is being started. */
export interface StartingOperation {
  readonly id: string;
  /** True if the client has since completed this operation and reused its id. */
  replaced: boolean;
}

/** A connected WebSocket client. `stream` is the underlying connection, whose write buffer holds all unsent data. */
export class Client {
  readonly socket: Socket;
  readonly clientInfo: ClientInfo;
  session: Session | null = null;
  hasServerKey = false;
  unwatchSession: () => void = () => undefined;
  /** The size of the message being handled. */
  messageBytes = 0;
  /** Operations that have no result or stream yet, including those that the client has already completed. See operations.ts. */
  readonly starting = new Set<StartingOperation>();
  readonly #stream: Duplex;
  readonly #outbox: Outbox;
  readonly #onTooSlow: () => void;
  #drained: Promise<void> | undefined;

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

  /** Writes a subscription event. The caller must check `whenWritable`, or a client that stops reading could exhaust memory. */
  write(frame: Buffer | string): void {
    if (!this.isOpen) return;
    this.#outbox.hold(this.#stream);
    this.socket.send(frame, textFrame);
  }

  /** Writes a response, which cannot be queued elsewhere. Closes the connection if its buffer is over the limit. */
  writeOrClose(frame: string | undefined): void {
    if (frame !== undefined) this.write(frame);
    if (this.#stream.writableLength > limits.subscriberBufferBytesMax) this.closeAsTooSlow();
  }

  /**
   * Returns undefined if the connection is writable, or else a promise that resolves when its buffer has drained. Buffered data cannot be
   * recalled, so further events stay in their stream's queue.
   */
  whenWritable(): Promise<void> | undefined {
    const { writableLength, writableCorked } = this.#stream;
    const isCorked = writableCorked > 0;
    if (writableLength === 0 || (isCorked && writableLength <= bytesPerTurn)) return undefined;
    return (this.#drained ??= new Promise((resolve) => {
      const done = () => {
        this.#drained = undefined;
        resolve();
      };
      // The callback of an empty write runs once everything before it has been flushed.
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
