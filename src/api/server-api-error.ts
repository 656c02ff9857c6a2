import type { FastifyReply } from 'fastify';
import type { NetworkServices } from '../network/model/context.ts';
import { retryAfterMs, httpStatusOf } from '../gateway/errors.ts';

/** The error response of the routes that a product's server calls. */
export function sendServerApiError({ maskError }: NetworkServices, error: Error, reply: FastifyReply): FastifyReply {
  const { message, extensions = {} } = maskError(error);
  const { code, errorId } = extensions;
  if ('retryAfterMs' in extensions) reply.header('retry-after', retryAfterMs / 1_000);
  return reply.code(httpStatusOf(code)).send({ error: { code, message, errorId } });
}
