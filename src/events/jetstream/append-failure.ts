import { NatsRequestFailed } from '../../platform/nats/pending-requests.ts';
import { AppendOutcomeUnknown, LogUnavailable, WrongExpectedVersion } from '../event-log.ts';
import type { StreamName } from '../ids.ts';
import { JetStreamRefused } from './api.ts';
import { lastSequenceIn } from './fence.ts';

/** What a failed append means, and what to do. Unless it certainly changed nothing, the outcome is unknown. `last`: the sequence that it expected. */
export function appendFailure(error: unknown, stream: StreamName, last: number, replicas: number): Error {
  if (error instanceof NatsRequestFailed) {
    if (error.certain) return new LogUnavailable(`the append was not taken: ${error.message}`, { cause: error });
    return new AppendOutcomeUnknown(`${stream}: ${error.message}`, { cause: error });
  }
  const actual = lastSequenceIn(error);
  if (actual !== undefined) {
    // A leader that was replaced and does not know it may be behind. The new one may have taken the same message.
    if (actual !== 'busy' && actual < last)
      return new AppendOutcomeUnknown(`${stream}: a server that is behind refused the append`, { cause: error });
    return new WrongExpectedVersion(stream, { cause: error });
  }
  if (!(error instanceof JetStreamRefused))
    return new AppendOutcomeUnknown(`${stream}: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
  const message = error.message + cureFor(error);
  if (isCertain(error, replicas)) return new LogUnavailable(`JetStream refused the append: ${message}`, { cause: error });
  return new AppendOutcomeUnknown(`${stream}: ${message}`, { cause: error });
}

/** As in the server's errors.json. */
const codes = { insufficientResources: 10_023, accountFull: 10_002, storeFailed: 10_077 };

// The server says these before it proposes anything to the replicas: unavailable, not enabled (for the server, for the account), stream offline, sealed,
// message too large, no such stream, account full, too many requests.
const refusedBefore: readonly number[] = [10_008, 10_076, 10_039, 10_118, 10_109, 10_054, 10_097, 10_059, 10_060, 10_002, 10_167];

function isCertain(error: JetStreamRefused, replicas: number): boolean {
  if (refusedBefore.includes(error.errorCode) || isStreamFull(error)) return true;
  // With replicas, a leader out of space also says so after the others have stored the message.
  return replicas === 1 && error.errorCode === codes.insufficientResources;
}

/** Checked before anything is proposed. Other failures of the store are known by the same code. */
function isStreamFull({ errorCode, message }: JetStreamRefused): boolean {
  return errorCode === codes.storeFailed && message.includes('maximum bytes exceeded');
}

function cureFor(error: JetStreamRefused): string {
  if (isStreamFull(error)) return ': raise max_bytes of the NATS stream, and keep it below max_file_store of its servers';
  if (error.errorCode === codes.insufficientResources)
    return ': the log has reached max_file_store of a NATS server, or its disk is full. Make room or raise max_file_store, and restart that server';
  if (error.errorCode === codes.accountFull) return ': raise max_store of the NATS account';
  return '';
}
