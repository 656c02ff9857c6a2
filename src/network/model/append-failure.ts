import { AppendOutcomeUnknown, LogUnavailable } from '../../events/event-log.ts';
import { apiError, retryAfterMs } from '../../gateway/errors.ts';

export function rethrowAsApiError(error: unknown): never {
  if (error instanceof AppendOutcomeUnknown) throw apiError('TIMEOUT', 'No answer came in time. Send it again, which does no harm.');
  if (error instanceof LogUnavailable)
    throw apiError('OVERLOADED', 'Nothing can be written at the moment, and nothing was. Try again.', { retryAfterMs });
  throw error;
}
