import { GraphQLError } from 'graphql';
import { limits } from '../config/limits.ts';

/** The retry delay for OVERLOADED, unless an actor supplies its own. */
export const retryAfterMs = 1_000;

/**
 * Every `extensions.code` that a client can receive. `status` is the HTTP status if the operation was not executed. `message` is the
 * default message.
 */
const errors = {
  UNAUTHENTICATED: { status: 401, message: 'Sign in first: send the header "Authorization: Bearer TOKEN".' },
  FORBIDDEN: { status: 403, message: 'This is not allowed.' },
  BAD_USER_INPUT: { status: 400, message: 'This request cannot be understood.' },
  NOT_CAUGHT_UP: { status: 400, message: 'The read models have not reached that position yet. Try again in a moment.' },
  CURSOR_INVALID: { status: 400, message: 'This cursor is not one of this connection.' },
  CURSOR_TOO_OLD: {
    status: 400,
    message: `More than ${limits.resumeEntriesMax} entries came after it. Query the list again and resume from there.`,
  },
  CONSUMER_TOO_SLOW: {
    status: 400,
    message: 'More was waiting for this subscriber than can be kept. Resume from the last cursor.',
  },
  TIMEOUT: { status: 504, message: 'No answer came in time, so the outcome is unknown. Repeat it with this commandId.' },
  OVERLOADED: { status: 503, message: 'Too much is waiting. Try again.' },
  RATE_LIMITED: { status: 429, message: 'Too many attempts. Try again later.' },
  QUERY_TOO_COMPLEX: { status: 400, message: 'The document is too large.' },
  /** Apollo clients expect this message and status, and then retry with the full document. */
  PERSISTED_QUERY_NOT_SUPPORTED: { status: 200, message: 'PersistedQueryNotSupported' },
  INTERNAL: { status: 500, message: 'Something went wrong on our side.' },
} as const;
export type ErrorCode = keyof typeof errors;
export const errorCodes = Object.keys(errors);

/** Extra error extensions. TIMEOUT includes `commandId`. OVERLOADED and RATE_LIMITED include `retryAfterMs`. */
export interface ErrorDetails {
  readonly commandId?: string;
  readonly retryAfterMs?: number;
  /** Identifies an INTERNAL error in the server log. */
  readonly errorId?: string;
}

export function apiError(code: ErrorCode, message: string = errors[code].message, details: ErrorDetails = {}): GraphQLError {
  return new GraphQLError(message, { extensions: { code, ...details } });
}

export function badUserInput(message: string): GraphQLError {
  return apiError('BAD_USER_INPUT', message);
}

export function isErrorCode(code: unknown): code is ErrorCode {
  return typeof code === 'string' && Object.hasOwn(errors, code);
}

export function hasCode(error: unknown, code: ErrorCode): boolean {
  return error instanceof GraphQLError && error.extensions['code'] === code;
}

export function statusOf(code: unknown): number {
  return isErrorCode(code) ? errors[code].status : errors.BAD_USER_INPUT.status;
}
