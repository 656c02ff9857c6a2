import { limits } from '../../config/limits.ts';
import { serverMessage, type ServerMessage } from '../../i18n/server-message.ts';
import { badUserInput } from '../errors.ts';

/** The Accept header allows none of the supported media types. */
export class NotAcceptable extends Error {
  readonly code = 'NOT_ACCEPTABLE';
  readonly statusCode = 406;
  override readonly name = 'NotAcceptable';
}

/** Compressed bodies are rejected, because a small one could expand to any size. */
export class CompressedBody extends Error {
  readonly code = 'COMPRESSED_BODY';
  readonly statusCode = 415;
  override readonly name = 'CompressedBody';
}

/** Messages by error code. Most of the codes are Fastify's. */
const messages: Readonly<Record<string, string | ServerMessage>> = {
  NOT_ACCEPTABLE:
    'Responses are JSON, so the Accept header must allow "application/graphql-response+json". Subscriptions require a WebSocket.',
  COMPRESSED_BODY: 'Send the body without compression, and without the header "Content-Encoding".',
  FST_ERR_CTP_INVALID_MEDIA_TYPE: 'Send JSON, with the header "Content-Type: application/json".',
  FST_ERR_CTP_BODY_TOO_LARGE: serverMessage('error.requestTooLarge', { max: limits.bodyBytesMax }),
  FST_ERR_CTP_EMPTY_JSON_BODY: 'The body is empty. Send a JSON object with a "query".',
  FST_ERR_CTP_INVALID_JSON_BODY: 'The body is not JSON.',
  FST_ERR_CTP_INVALID_CONTENT_LENGTH: 'The length of the body does not match the Content-Length header.',
};

/** Maps an error that occurred before the operation was parsed. `status` is the status code that Fastify assigned. */
export function describeRequestError(error: unknown): { readonly error: unknown; readonly status?: number } {
  const { code = '', statusCode } = error as { code?: string; statusCode?: unknown };
  const status = typeof statusCode === 'number' && statusCode >= 400 ? { status: statusCode } : {};
  const message = Object.hasOwn(messages, code) ? messages[code] : error instanceof SyntaxError ? 'The body is not JSON.' : undefined;
  if (message !== undefined) return { error: badUserInput(message), ...status };
  const isClientError = status.status !== undefined && status.status < 500;
  return { error: isClientError ? badUserInput('The request is malformed.') : error, ...status };
}
