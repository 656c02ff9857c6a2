import {
  AccessDeniedError,
  MaxAppendSizeExceededError,
  NotLeaderError,
  StreamDeletedError,
  WrongExpectedVersionError,
} from '@eventstore/db-client';
import { limits } from '../../config/limits.ts';
import { AppendOutcomeUnknown, LogCorrupt, LogUnavailable, WrongExpectedVersion } from '../event-log.ts';
import type { StreamName } from '../ids.ts';

/** No record starts at the position, so this log never issued it. */
export class InvalidPosition extends LogCorrupt {}

/** The first text is the server's response to a read, and the second its response to a subscription. */
const invalidPosition = /ReadAllResult: InvalidPosition|read from an invalid position/;

/** Translates a failed append into an `EventLog` error. */
export function toAppendError(error: unknown, stream: StreamName): Error {
  if (error instanceof WrongExpectedVersionError) return new WrongExpectedVersion(stream, { cause: error });
  if (error instanceof AppendOutcomeUnknown || error instanceof LogUnavailable) return error;
  const definite = toDefiniteError(error);
  if (definite !== undefined) return definite;
  return new AppendOutcomeUnknown(`the connection to EventStoreDB failed during an append: ${messageOf(error)}`, {
    cause: error,
  });
}

/** Translates a failed read or subscription into an `EventLog` error. */
export function toReadError(error: unknown): Error {
  if (error instanceof LogUnavailable || error instanceof LogCorrupt) return error;
  if (invalidPosition.test(messageOf(error)))
    return new InvalidPosition('EventStoreDB has no event at a position that was read earlier: was it restored from a backup?', {
      cause: error,
    });
  if (/ReadAllResult: Error/.test(messageOf(error)))
    return new LogUnavailable(`EventStoreDB could not read the log: ${messageOf(error)}`, { cause: error });
  return toDefiniteError(error) ?? new LogUnavailable(`the connection to EventStoreDB failed: ${messageOf(error)}`, { cause: error });
}

/**
 * Translates the errors that guarantee that nothing was written. Those without a class are matched by their text in the server's
 * RpcExceptions.cs.
 */
function toDefiniteError(error: unknown): LogUnavailable | LogCorrupt | undefined {
  const message = messageOf(error);
  const unavailable = (text: string) => new LogUnavailable(text, { cause: error });
  if (error instanceof StreamDeletedError) return new LogCorrupt(`${error.streamName}: was deleted in EventStoreDB`, { cause: error });
  if (error instanceof NotLeaderError) {
    const { address, port } = error.leader;
    return unavailable(
      `this EventStoreDB node is not the leader (the leader is ${address}:${port}): list all nodes in the URL, as in esdb://a:2113,b:2113,c:2113`,
    );
  }
  if (message.includes('No leader info available')) {
    return unavailable(
      'this EventStoreDB node is read-only and has no leader: start the other nodes of its cluster, or connect to a node that is not a read-only replica',
    );
  }
  if (error instanceof AccessDeniedError || message.includes('UNAUTHENTICATED')) {
    return unavailable(
      "EventStoreDB denied access: check the password, which is not sent with tls=false, and allow this user to read $all, and to read and write Starling's streams",
    );
  }
  if (error instanceof MaxAppendSizeExceededError) {
    return unavailable(
      `EventStoreDB limits appends to ${error.maxAppendSize} bytes: set its MaxAppendSize to ${2 * limits.commitBytesMax} or more`,
    );
  }
  const eventBytesMax = /exceeds Maximum Append Event Size of (\d+)/.exec(message)?.[1];
  if (eventBytesMax !== undefined) {
    return unavailable(
      `EventStoreDB limits events to ${eventBytesMax} bytes: set its MaxAppendEventSize to ${limits.commitBytesMax} or more`,
    );
  }
  if (/Server Is (?:Not Ready|Too Busy|Busy)/.test(message)) return unavailable('EventStoreDB is not ready yet, or too busy');
  // These gRPC errors (code 14) mean that there was no connection, so nothing was sent. Other errors with that code may have interrupted an
  // in-flight call.
  if (/No connection established|Name resolution failed|Failed to discover|Channel closed before call started/.test(message)) {
    return unavailable('EventStoreDB cannot be reached: check that it is running and that the URL is correct');
  }
  return undefined;
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
