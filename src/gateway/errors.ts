import { GraphQLError, type GraphQLFormattedError } from 'graphql';
import { limits } from '../config/limits.ts';
import { serverMessage, toServerMessage, type ServerMessage } from '../i18n/server-message.ts';

/** The retry delay for OVERLOADED, unless an actor supplies its own. */
export const retryAfterMs = 1_000;

/**
 * Every `extensions.code` that a client can receive. `status` is the HTTP status if the operation was not executed. `message` is the
 * default message.
 */
const errors = {
  UNAUTHENTICATED: { status: 401, message: serverMessage('error.loginRequired') },
  FORBIDDEN: { status: 403, message: serverMessage('error.forbidden') },
  BAD_USER_INPUT: { status: 400, message: 'The request is malformed.' },
  NOT_CAUGHT_UP: { status: 400, message: serverMessage('error.notCaughtUp') },
  CURSOR_INVALID: { status: 400, message: 'This cursor is invalid or belongs to another list.' },
  CURSOR_TOO_OLD: {
    status: 400,
    message: `This cursor is more than ${limits.resumeEntriesMax} entries behind. Query the list again and resume from its newest cursor.`,
  },
  CONSUMER_TOO_SLOW: {
    status: 400,
    message: 'The subscriber is reading too slowly, and its buffer is full. Resume from the last cursor that you received.',
  },
  TIMEOUT: { status: 504, message: serverMessage('error.timeout') },
  NOT_IDEMPOTENT: { status: 409, message: 'This operation is not safe to repeat.' },
  OVERLOADED: { status: 503, message: serverMessage('error.overloaded') },
  RATE_LIMITED: { status: 429, message: serverMessage('error.tooManyAttempts') },
  QUERY_TOO_COMPLEX: { status: 400, message: 'The document is too large.' },
  /** Apollo clients expect this message and status, and then retry with the full document. */
  PERSISTED_QUERY_NOT_SUPPORTED: { status: 200, message: 'PersistedQueryNotSupported' },
  INTERNAL: { status: 500, message: serverMessage('error.internal') },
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

export function apiError(code: ErrorCode, reason: string | ServerMessage = errors[code].message, details: ErrorDetails = {}): GraphQLError {
  const { message, ...translatable } = toServerMessage(reason);
  return new GraphQLError(message, { extensions: { code, ...details, ...translatable } });
}

export function badUserInput(message: string | ServerMessage): GraphQLError {
  return apiError('BAD_USER_INPUT', message);
}

/** The message of an `apiError`, for routes that do not respond in GraphQL's format. */
export function serverMessageOf({ message, extensions = {} }: Pick<GraphQLFormattedError, 'message' | 'extensions'>): ServerMessage {
  const { messageId, messageParameters } = extensions as Partial<ServerMessage>;
  return { message, messageId, messageParameters };
}

export function isErrorCode(code: unknown): code is ErrorCode {
  return typeof code === 'string' && Object.hasOwn(errors, code);
}

export function isApiError(error: unknown): error is GraphQLError {
  return error instanceof GraphQLError && isErrorCode(error.extensions['code']);
}

export function hasCode(error: unknown, code: ErrorCode): boolean {
  return error instanceof GraphQLError && error.extensions['code'] === code;
}

export function httpStatusOf(code: unknown): number {
  return isErrorCode(code) ? errors[code].status : errors.BAD_USER_INPUT.status;
}
