import type { ErrorMask } from '../../../gateway/error-mask.ts';
import { httpStatusOf } from '../../../gateway/errors.ts';
import { describeRequestError } from '../../../gateway/http/request-errors.ts';
import { MediaError } from '../../../media/image.ts';
import { MediaStoreUnavailable } from '../../../media/store/media-store.ts';

/** An error response: `{"error": message}` plus the fields of `details`. Apps show the message to users. */
export class MastodonError extends Error {
  override readonly name = 'Refusal';
  readonly status: number;
  readonly details: object;
  retryAfterMs = 5_000;

  constructor(status: number, message: string, details: object = {}) {
    super(message);
    this.status = status;
    this.details = details;
  }
}

export const notFound = () => new MastodonError(404, 'Record not found');
export const invalidToken = () => new MastodonError(401, 'The access token is invalid');
export const invalid = (message: string) => new MastodonError(422, `Validation failed: ${message}`);

export const unsupported = (feature: string) => new MastodonError(422, `This server does not support ${feature}.`);

/**
 * Throws a 404 for a missing row. Hidden and nonexistent records are indistinguishable.
 * @throws {MastodonError}
 */
export function orNotFound<Row>(row: Row | null | undefined): Row {
  if (row === null || row === undefined) throw notFound();
  return row;
}

export function toMastodonError(thrown: unknown, maskError: ErrorMask): MastodonError {
  if (thrown instanceof MastodonError) return thrown;
  if (thrown instanceof MediaStoreUnavailable) return new MastodonError(503, new MediaError('media-unavailable').message);
  if (thrown instanceof MediaError) return new MastodonError(thrown.status < 429 ? 422 : thrown.status, thrown.message);
  const { error, status } = describeRequestError(thrown);
  const { message, extensions: { code, retryAfterMs, errorId, messageId } = {} } = maskError(error);
  if (code === 'UNAUTHENTICATED' && messageId !== 'error.membersOnly') return invalidToken();
  if (code === 'TIMEOUT') return new MastodonError(503, 'The request timed out and may or may not have been applied. Try again.');
  const result = new MastodonError(status ?? (code === 'NOT_CAUGHT_UP' ? 503 : httpStatusOf(code)), message, { error_id: errorId });
  if (typeof retryAfterMs === 'number') result.retryAfterMs = retryAfterMs;
  return result;
}
