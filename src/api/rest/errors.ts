import type { ErrorMask } from '../../gateway/error-mask.ts';
import { httpStatusOf } from '../../gateway/errors.ts';
import { messageOf } from '../../network/errors.ts';
import type { Result, Success } from '../../network/model/result.ts';
import type { UserError, UserErrorCode } from '../../network/model/user-errors.ts';

/** An error response, with a stable code for programs and a message for people. */
export class RestError extends Error {
  override readonly name = 'RestError';
  readonly status: number;
  readonly code: string;
  readonly details: Readonly<Record<string, unknown>>;

  constructor(status: number, code: string, message: string, details: Readonly<Record<string, unknown>> = {}) {
    super(message);
    this.status = status;
    this.code = code;
    this.details = details;
  }
}

/** All other user errors have status 422. */
const statuses: Partial<Record<UserErrorCode, number>> = {
  'account-suspended': 403,
  blocked: 403,
  'command-id-reused': 409,
  'handle-taken': 409,
  'media-not-found': 404,
  'not-the-author': 403,
  'not-your-thread': 403,
  'answers-closed': 403,
  'thread-locked': 403,
  'cannot-hide-answer': 403,
  'post-not-found': 404,
  'registration-closed': 403,
  'only-operator': 409,
  'site-not-set-up': 403,
  'invitation-needed': 403,
  'invitation-invalid': 403,
  'reason-needed': 403,
  'application-pending': 403,
  'application-refused': 403,
  'user-not-found': 404,
  'wrong-credentials': 401,
};

export function malformed(message: string): RestError {
  return new RestError(400, 'BAD_USER_INPUT', message);
}

export function fromUserError(error: Pick<UserError, 'code' | 'message'>): RestError {
  return new RestError(statuses[error.code] ?? 422, error.code, messageOf(error));
}

/**
 * Awaits a use case.
 * @throws {RestError} if it fails.
 */
export async function unwrap<Value>(pending: Promise<Result<Value>>): Promise<Success & Value> {
  const result = await pending;
  if (!result.ok) throw fromUserError(result.error);
  return result;
}

/** Converts what a use case throws. If a write may have happened, the response includes the key for a safe retry. */
export function fromThrown(thrown: unknown, maskError: ErrorMask, commandId: string | null): RestError {
  if (thrown instanceof RestError) return thrown;
  const { message, extensions = {} } = maskError(thrown);
  const { code, retryAfterMs, errorId } = extensions;
  const details = {
    ...(retryAfterMs !== undefined && { retryAfterMs }),
    ...(errorId !== undefined && { errorId }),
    ...((code === 'TIMEOUT' || code === 'NOT_CAUGHT_UP') && commandId !== null && { idempotency_key: commandId }),
  };
  if (code !== 'NOT_CAUGHT_UP') return new RestError(httpStatusOf(code), String(code), message, details);
  const written = 'The change was saved, but cannot be read yet. Retry with this Idempotency-Key to get the result.';
  return new RestError(503, code, commandId === null ? message : written, details);
}
