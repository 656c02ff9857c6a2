import { hasCode } from '../errors.ts';
import type { ErrorMask } from '../error-mask.ts';
import type { Pushed, Sink } from '../live/live-stream.ts';
import type { PendingOperation } from './pending-operation.ts';
import type { Client } from './client.ts';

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
