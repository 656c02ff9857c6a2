import { NatsRequestFailed } from '../../platform/nats/pending-requests.ts';
import { AppendOutcomeUnknown, LogUnavailable, WrongExpectedVersion } from '../event-log.ts';
import type { StreamName } from '../ids.ts';
import { JetStreamError } from './api.ts';
import { lastSequenceIn } from './fence.ts';

/**
 * Translates a failed append into an `EventLog` error. The outcome is unknown unless the error proves that nothing was stored.
 * `last` is the sequence number that the append expected.
 */
export function toAppendError(error: unknown, stream: StreamName, last: number, replicas: number): Error {
  if (error instanceof NatsRequestFailed) {
    if (error.isUndelivered) return new LogUnavailable(`the append was not delivered: ${error.message}`, { cause: error });
    return new AppendOutcomeUnknown(`${stream}: ${error.message}`, { cause: error });
  }
  const actual = lastSequenceIn(error);
  if (actual !== undefined) {
    // The reply may come from a stale former leader, while the new leader has accepted the same message.
    if (actual !== 'busy' && actual < last)
      return new AppendOutcomeUnknown(`${stream}: a stale server rejected the append`, { cause: error });
    return new WrongExpectedVersion(stream, { cause: error });
  }
  if (!(error instanceof JetStreamError))
    return new AppendOutcomeUnknown(`${stream}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
  const message = error.message + remedyFor(error);
  if (isDefiniteFailure(error, replicas)) return new LogUnavailable(`JetStream rejected the append: ${message}`, { cause: error });
  return new AppendOutcomeUnknown(`${stream}: ${message}`, { cause: error });
}

/** From errors.json in nats-server. */
const codes = { insufficientResources: 10_023, accountFull: 10_002, storeFailed: 10_077 };

// The server returns these errors before proposing the message to the replicas: unavailable, not enabled (for the server or the account),
// stream offline, sealed, message too large, no such stream, account full, too many requests.
const preProposalCodes: readonly number[] = [10_008, 10_076, 10_039, 10_118, 10_109, 10_054, 10_097, 10_059, 10_060, 10_002, 10_167];

function isDefiniteFailure(error: JetStreamError, replicas: number): boolean {
  if (preProposalCodes.includes(error.errorCode) || isStreamFull(error)) return true;
  // With replicas, a leader that is out of space can return this error after the other replicas have stored the message.
  return replicas === 1 && error.errorCode === codes.insufficientResources;
}

/** The size limit is checked before the message is proposed. Other storage failures share its error code, so match the text too. */
function isStreamFull({ errorCode, message }: JetStreamError): boolean {
  return errorCode === codes.storeFailed && message.includes('maximum bytes exceeded');
}

export function remedyFor(error: JetStreamError): string {
  if (isStreamFull(error)) return ': raise max_bytes of the NATS stream, and keep it below max_file_store of its servers';
  if (error.errorCode === codes.insufficientResources)
    return ': the log has reached max_file_store on a NATS server, or its disk is full. Free some space or raise max_file_store, and restart that server';
  if (error.errorCode === codes.accountFull) return ': raise max_store of the NATS account';
  return '';
}
