/** Requests that one responder works on at the same time. Beyond it the sender hears at once that nobody is free. */
export const requestsRunningMax = 16_384;

/** How long closing a transport waits for handlers that run: nobody waits for a command that takes longer. */
export const transportDrainMs = 5_000;

/** What travels: JSON, with a type and the version of its format, so that a node can refuse what it does not understand. */
export interface Message {
  readonly type: string;
  /** Version of the format of `body`, from 1. */
  readonly format: number;
  readonly body: unknown;
}

/** Stops receiving. Resolves when the handlers that run have finished. */
export type Stop = () => Promise<void>;

/** How nodes talk. Delivery is at most once: who needs more repeats the message, and makes repeating harmless. */
export interface Transport {
  /** `local` or `nats`, as `cluster.transport` shows it. */
  readonly name: string;
  /**
   * Sends to one responder of the subject and waits for its reply.
   * @throws {NoResponders} at once when nobody serves the subject, or when there is no connection within the time-out. It was not handled.
   * @throws {RequestTimeout} after `timeoutMs`, or as soon as the connection is lost. It may have been handled.
   * @throws {TransportClosed} when the transport is closed, or the connection is lost for good.
   * @throws {MessageTooLarge} when the server takes no message of this size. It was not sent.
   */
  request(subject: string, message: Message, options: { timeoutMs: number }): Promise<Message>;
  /**
   * Serves a subject; `*` stands for one token. Of all responders with the same `queue`, one gets each request. Without a queue all get it, and the first
   * answer counts: so a subject of one node is served while a server still believes in an earlier connection of that node, which is dead.
   * When a handler throws, the sender gets no answer and times out.
   */
  respond(subject: string, queue: string | undefined, handler: (message: Message, subject: string) => Promise<Message>): Promise<Stop>;
  /** Sends to every subscriber that there is now, which may be none. */
  publish(subject: string, message: Message): void;
  subscribe(subject: string, handler: (message: Message, subject: string) => void): Promise<Stop>;
  /** Is there a connection at this moment? */
  connected(): boolean;
  /** Connections lost so far. The answers of this node that were on their way are lost with them. */
  losses(): number;
  /** Lets the handlers that run answer first. */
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

/** The first connection failed. The message says where to, why, and what to do. It holds no credentials. */
export class TransportUnreachable extends Error {
  readonly code = 'TRANSPORT_UNREACHABLE';
  override readonly name = 'TransportUnreachable';
}
