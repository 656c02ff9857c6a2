import { AppendOutcomeUnknown, LogUnavailable } from '../../../events/event-log.ts';
import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export function rethrowAsApiError(error: unknown): never {
  if (error instanceof AppendOutcomeUnknown) throw apiError('TIMEOUT', serverMessage('error.timeoutSafeToRetry'));
  if (error instanceof LogUnavailable) throw apiError('OVERLOADED', serverMessage('error.writesUnavailable'), { retryAfterMs });
  throw error;
}
