/** The maximum number of concurrent requests per responder. Further requests fail immediately with `NoResponders`. */
export const requestsRunningMax = 16_384;

/** How long closing a transport waits for running handlers. After that, their callers have timed out anyway. */
export const transportDrainMs = 5_000;

/** A JSON message. Its type and format version let a node reject messages that it does not support. */
export interface Message {
  readonly type: string;
  /** Version of the format of `body`, from 1. */
  readonly format: number;
  readonly body: unknown;
  /** The W3C trace context of a traced request. Nodes without tracing ignore it, so it does not affect `format`. */
  readonly traceparent?: unknown;
}

/** Stops receiving, and resolves when the running handlers have finished. */
export type Stop = () => Promise<void>;

/**
 * Carries messages between nodes. Delivery is at most once, so a caller that needs reliability must retry and make its messages idempotent.
 */
export interface Transport {
  /** `local` or `nats`, as reported in `cluster.transport`. */
  readonly name: string;
  /**
   * Sends a request to a responder of the subject and waits for the reply.
   * @throws {NoResponders} immediately if the subject has no responder, or after the timeout if there is no connection. The request was not
   * handled.
   * @throws {RequestTimeout} after `timeoutMs`, or as soon as the connection is lost. The request may have been handled.
   * @throws {TransportClosed} if the transport is closed or has permanently lost its connection.
   * @throws {MessageTooLarge} if the message exceeds the server's limit. The request was not sent.
   */
  request(subject: string, message: Message, options: { timeoutMs: number }): Promise<Message>;
  /**
   * Handles requests on a subject, in which `*` matches one token. If the handler throws, the sender gets no reply and times out.
   *
   * Each request goes to one responder of each `queue` group. Without a queue, all responders receive it and the first reply wins. That
   * keeps a node's own subject working after a reconnect, while the server still considers its dead connection alive.
   */
  respond(subject: string, queue: string | undefined, handler: (message: Message, subject: string) => Promise<Message>): Promise<Stop>;
  /** Sends a message to all current subscribers, if there are any. */
  publish(subject: string, message: Message): void;
  subscribe(subject: string, handler: (message: Message, subject: string) => void): Promise<Stop>;
  connected(): boolean;
  /** The number of disconnects so far. This node's in-flight replies are lost in a disconnect. */
  losses(): number;
  /** Closes the transport after running handlers have replied. */
  close(): Promise<void>;
}

export class NoResponders extends Error {
  readonly code = 'NO_RESPONDERS';
  override readonly name = 'NoResponders';
}

export class RequestTimeout extends Error {
  readonly code = 'REQUEST_TIMEOUT';
  override readonly name = 'RequestTimeout';
}

export class TransportClosed extends Error {
  readonly code = 'TRANSPORT_CLOSED';
  override readonly name = 'TransportClosed';
}

export class MessageTooLarge extends Error {
  readonly code = 'MESSAGE_TOO_LARGE';
  override readonly name = 'MessageTooLarge';
}

/** The initial connection failed. The message gives the server, the cause and a remedy, and never contains credentials. */
export class TransportUnreachable extends Error {
  readonly code = 'TRANSPORT_UNREACHABLE';
  override readonly name = 'TransportUnreachable';
}
