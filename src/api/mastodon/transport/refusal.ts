import type { ErrorMask } from '../../../gateway/error-mask.ts';
import { statusOf } from '../../../gateway/errors.ts';
import { describeRequestError } from '../../../gateway/http/request-errors.ts';
import { MediaRefused } from '../../../media/image.ts';
import { MediaStoreUnavailable } from '../../../media/store/media-store.ts';

/** A "no" as apps know it: `{"error": message}`, with `more` beside it. They show the message to people. */
export class Refusal extends Error {
  override readonly name = 'Refusal';
  readonly status: number;
  readonly more: object;
  retryAfterMs = 5_000;

  constructor(status: number, message: string, more: object = {}) {
    super(message);
    this.status = status;
    this.more = more;
  }
}

export const notFound = () => new Refusal(404, 'Record not found');
export const invalidToken = () => new Refusal(401, 'The access token is invalid');
export const invalid = (sentence: string) => new Refusal(422, `Validation failed: ${sentence}`);

/** `what`: goes on "This server has no". */
export const lacking = (what: string) => new Refusal(422, `This server has no ${what}.`);

/** What is hidden from the viewer looks like what never was. @throws {Refusal} */
export function found<Row>(row: Row | null | undefined): Row {
  if (row === null || row === undefined) throw notFound();
  return row;
}

export function refusalOf(thrown: unknown, maskError: ErrorMask): Refusal {
  if (thrown instanceof Refusal) return thrown;
  if (thrown instanceof MediaStoreUnavailable) return new Refusal(503, new MediaRefused('media-unavailable').message);
  if (thrown instanceof MediaRefused) return new Refusal(thrown.status < 429 ? 422 : thrown.status, thrown.message);
  const { error, status } = describeRequestError(thrown);
  const { message, extensions: { code, retryAfterMs, errorId } = {} } = maskError(error);
  if (code === 'UNAUTHENTICATED') return invalidToken();
  if (code === 'TIMEOUT') return new Refusal(503, 'No answer came in time, so it may or may not have happened. Try again.');
  const refusal = new Refusal(status ?? (code === 'NOT_CAUGHT_UP' ? 503 : statusOf(code)), message, { error_id: errorId });
  if (typeof retryAfterMs === 'number') refusal.retryAfterMs = retryAfterMs;
  return refusal;
}
