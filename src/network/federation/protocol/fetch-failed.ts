/**
 * - `gone`: status 410.
 * - `missing`: status 404, which servers also send for what they do not let us see.
 * - `refused`: we may not request the URL, or the response is unacceptable.
 * - `unavailable`: a later attempt may succeed.
 */
export type FetchFailure = 'gone' | 'missing' | 'refused' | 'unavailable';

export class FetchFailed extends Error {
  override readonly name = 'FetchFailed';
  readonly kind: FetchFailure;

  constructor(kind: FetchFailure, message: string, options?: ErrorOptions) {
    super(message, options);
    this.kind = kind;
  }
}

/** Status 429. */
export class Throttled extends FetchFailed {
  readonly retryAfterMs: number;

  constructor(retryAfterMs: number) {
    super('unavailable', 'status 429');
    this.retryAfterMs = retryAfterMs;
  }
}
