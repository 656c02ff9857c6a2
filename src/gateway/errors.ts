import { GraphQLError } from 'graphql';
import { limits } from '../config/limits.ts';

/** When to try again after OVERLOADED, unless an actor named a better time. */
export const retryAfterMs = 1_000;

/**
 * Every `extensions.code` that a client may see. `status`: of an HTTP answer to an operation that was not executed.
 * `message`: for places that have nothing more precise to say.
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
  /** Message and status as apps with Apollo's libraries expect them. They then send the document itself. */
  PERSISTED_QUERY_NOT_SUPPORTED: { status: 200, message: 'PersistedQueryNotSupported' },
  INTERNAL: { status: 500, message: 'Something went wrong on our side.' },
} as const;
export type ErrorCode = keyof typeof errors;
export const errorCodes = Object.keys(errors);

/** What goes with a code: TIMEOUT names the command to repeat, OVERLOADED and RATE_LIMITED say when. */
export interface ErrorDetails {
  readonly commandId?: string;
  readonly retryAfterMs?: number;
  /** Finds an INTERNAL error in the log. */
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
