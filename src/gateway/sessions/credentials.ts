import type { GatewayServices } from '../context.ts';
import { bearerTokenOf, findSession } from './find-session.ts';
import type { Session } from './sessions.ts';

export interface Credentials {
  readonly session: Session | null;
  readonly hasServerKey: boolean;
}

/** The headers of a request, or the connection parameters of a WebSocket. */
export interface CredentialHeaders {
  readonly authorization?: string | undefined;
}

export const anonymous: Credentials = { session: null, hasServerKey: false };

/** @throws as `findSession` does. */
export async function findCredentials(
  { serverKeys, sessions }: GatewayServices,
  { authorization }: CredentialHeaders,
): Promise<Credentials> {
  if (serverKeys?.includes(bearerTokenOf(authorization ?? '') ?? '')) return { session: null, hasServerKey: true };
  return { session: await findSession(sessions, authorization), hasServerKey: false };
}
