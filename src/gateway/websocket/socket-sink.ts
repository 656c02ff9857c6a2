import { hasCode } from '../errors.ts';
import type { ErrorMask } from '../error-mask.ts';
import type { LiveItem, Sink } from '../live/live-stream.ts';
import type { PendingOperation } from './pending-operation.ts';
import type { Client } from './client.ts';

export interface SocketSinkOptions {
  readonly client: Client;
  /** The operation id chosen by the client. */
  readonly id: string;
  /** Whether the client asked for resume tokens. */
  readonly isResumable?: boolean;
  readonly group: ExecutionGroup;
  readonly operation: PendingOperation;
  readonly onDelivered: () => void;
  readonly maskError: ErrorMask;
}

/** Writes graphql-transport-ws `next` messages, each made of the client's operation id and a shared payload. */
export function createSocketSink({ client, id, isResumable, group, operation, onDelivered, maskError }: SocketSinkOptions): Sink<LiveItem> {
  const prefix = Buffer.from(`{"id":${JSON.stringify(id)},"type":"next","payload":`);
  const write = (message: NextMessage): void => {
    client.write(message.frameFor(prefix));
    onDelivered();
  };

  return {
    started(resumeToken) {
      if (isResumable) client.writeOrClose(JSON.stringify({ id, type: 'next', payload: { extensions: { resumeToken } } }));
    },
    whenWritable: () => client.whenWritable(),
    deliver(item, isWanted) {
      const message = group.messageOf(item);
      if (message instanceof Promise) return message.then((resolved) => void (isWanted() && write(resolved)));
      write(message);
      return undefined;
    },
    ended(error) {
      group.leave();
      if (error === undefined) return operation.complete();
      if (!hasCode(error, 'CONSUMER_TOO_SLOW')) return operation.fail(error);
      // Write the error directly, because the socket would close before the library sent it.
      client.write(JSON.stringify({ id, type: 'error', payload: [maskError(error)] }));
      operation.complete();
      client.closeAsTooSlow();
    },
  };
}

/** The payload of a `next` message, serialized once for all recipients. */
export class NextMessage {
  /** Includes the message's closing brace. */
  readonly #payload: Buffer;
  #prefix: Buffer | undefined;
  #frame: Buffer | undefined;

  constructor(json: string) {
    this.#payload = Buffer.from(`${json}}`);
  }

  /**
   * Returns the full message. `prefix` contains the operation id. Many clients number their operations from 1, so they can share the whole
   * frame.
   */
  frameFor(prefix: Buffer): Buffer {
    if (this.#frame === undefined || !this.#prefix?.equals(prefix)) {
      this.#frame = Buffer.concat([prefix, this.#payload]);
      this.#prefix = prefix;
    }
    return this.#frame;
  }
}

/** A subscriber's membership in a shared execution. */
export interface ExecutionGroup {
  messageOf(item: LiveItem): NextMessage | Promise<NextMessage>;
  leave(): void;
}
