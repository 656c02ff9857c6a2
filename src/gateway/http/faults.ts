import { limits } from '../../config/limits.ts';
import { badUserInput } from '../errors.ts';

/** The client accepts no media type that an answer could have. */
export class NotAcceptable extends Error {
  readonly code = 'NOT_ACCEPTABLE';
  readonly statusCode = 406;
  override readonly name = 'NotAcceptable';
}

/** A body is taken only as it is: a small one could unfold to any size. */
export class CompressedBody extends Error {
  readonly code = 'COMPRESSED_BODY';
  readonly statusCode = 415;
  override readonly name = 'CompressedBody';
}

/** Errors about a request by their code, most of them from Fastify. */
const sentences: Readonly<Record<string, string>> = {
  NOT_ACCEPTABLE: 'Answers are JSON: accept "application/graphql-response+json". Subscriptions go over a WebSocket.',
  COMPRESSED_BODY: 'Send the body without compression, and without the header "Content-Encoding".',
  FST_ERR_CTP_INVALID_MEDIA_TYPE: 'Send JSON, with the header "Content-Type: application/json".',
  FST_ERR_CTP_BODY_TOO_LARGE: `A request has at most ${limits.bodyBytesMax} bytes.`,
  FST_ERR_CTP_EMPTY_JSON_BODY: 'The body is empty; it has to be a JSON object with a "query".',
  FST_ERR_CTP_INVALID_JSON_BODY: 'The body is not JSON.',
  FST_ERR_CTP_INVALID_CONTENT_LENGTH: 'The body is not as long as its Content-Length says.',
};

/** What went wrong before there was an operation. `status`: as the framework has it. */
export function describeFault(error: unknown): { readonly error: unknown; readonly status?: number } {
  const { code = '', statusCode } = error as { code?: string; statusCode?: unknown };
  const status = typeof statusCode === 'number' && statusCode >= 400 ? { status: statusCode } : {};
  const sentence = Object.hasOwn(sentences, code) ? sentences[code] : error instanceof SyntaxError ? 'The body is not JSON.' : undefined;
  if (sentence !== undefined) return { error: badUserInput(sentence), ...status };
  const isOfClient = status.status !== undefined && status.status < 500;
  return { error: isOfClient ? badUserInput('This request cannot be understood.') : error, ...status };
}
