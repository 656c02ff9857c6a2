import type { FastifyReply, FastifyRequest } from 'fastify';
import { clientSubnet } from '../../gateway/attempts/client-network.ts';
import type { ClientInfo } from '../../gateway/context.ts';
import type { PeerRequest } from '../../network/federation/inbox/authenticator.ts';
import { ActivityRefused } from '../../network/federation/stores/actors/incoming.ts';
import { FetchFailed } from '../../network/federation/protocol/fetch-failed.ts';
import type { FederatingServices } from '../../network/federation/server/services.ts';
import type { NetworkServices } from '../../network/model/context.ts';

export function toPeerRequest(
  { federation }: FederatingServices,
  { method, url, headers }: FastifyRequest,
  { address }: ClientInfo,
): PeerRequest {
  return { method, origin: federation.origin, target: url, headers, subnet: clientSubnet(address) };
}

export const wantsDocument = ({ headers }: FastifyRequest): boolean => /application\/(?:activity|ld)\+json/i.test(headers.accept ?? '');

export interface Refusal {
  readonly status: number;
  readonly message: string;
  readonly retryAfterMs?: number;
}

/** Some servers never retry after a 4xx, so every other error becomes 503. */
const statuses: Readonly<Record<string, number>> = { BAD_USER_INPUT: 400, UNAUTHENTICATED: 403, FORBIDDEN: 403, RATE_LIMITED: 429 };

export function toRefusal({ maskError }: NetworkServices, error: unknown): Refusal {
  if (error instanceof ActivityRefused) return error;
  if (error instanceof FetchFailed)
    return {
      status: error.kind === 'unavailable' ? 503 : 400,
      message: 'An actor or an object of the activity could not be fetched or is invalid.',
    };
  const { message, extensions: { code, retryAfterMs } = {} } = maskError(error);
  const status = statuses[String(code)];
  // The messages of outages address a user, but this one is read by another server's operator.
  return {
    status: status ?? 503,
    message: status ? message : `This server is temporarily unavailable (${String(code)}).`,
    ...(typeof retryAfterMs === 'number' && { retryAfterMs }),
  };
}

export function sendRefusal(reply: FastifyReply, { status, message, retryAfterMs = status === 429 ? 60_000 : 0 }: Refusal): FastifyReply {
  if (retryAfterMs > 0) reply.header('retry-after', Math.ceil(retryAfterMs / 1_000));
  return reply.code(status).header('cache-control', 'no-store').send({ error: message });
}
