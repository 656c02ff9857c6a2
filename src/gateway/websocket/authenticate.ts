import { CloseCode } from 'graphql-ws';
import { limits } from '../../config/limits.ts';
import type { GatewayServices } from '../context.ts';
import { hasCode, serverMessageOf } from '../errors.ts';
import { findCredentials } from '../sessions/credentials.ts';
import type { Session, Sessions } from '../sessions/sessions.ts';
import type { Client } from './client.ts';

/** The protocol's limit. The messages that are sent as reasons are ASCII. */
const closeReasonBytesMax = 123;

/**
 * Returning false closes the socket with 4403. A client without a token is anonymous. An invalid token is rejected, so that the client
 * notices.
 */
export async function authenticate(
  services: GatewayServices,
  client: Client,
  params?: Readonly<Record<string, unknown>>,
): Promise<boolean> {
  const authorization = params?.['authorization'] ?? params?.['Authorization'] ?? undefined;
  if (authorization !== undefined && typeof authorization !== 'string') return false;
  const user = Object.entries(params ?? {}).find(([name]) => name.toLowerCase() === 'starling-user')?.[1];
  try {
    const { session, hasServerKey } = await findCredentials(services, { authorization, 'starling-user': user });
    client.session = session;
    client.hasServerKey = hasServerKey;
    if (session === null) return true;
    const watched = hasServerKey ? await storeWhileConnected(services.sessions, client, session) : session;
    // The client may have disconnected during the lookup.
    if (!client.isOpen) return false;
    client.unwatchSession = services.sessions.onEnd(watched, () => client.socket.close(CloseCode.Forbidden, 'Forbidden'));
    return true;
  } catch (error) {
    if (!(hasCode(error, 'UNAUTHENTICATED') || hasCode(error, 'FORBIDDEN') || hasCode(error, 'BAD_USER_INPUT'))) throw error;
    const { message, messageId } = serverMessageOf(error as Error);
    // A message without an id is meant for developers, who have nowhere else to read it.
    if (!messageId) client.socket.close(CloseCode.Forbidden, message.slice(0, closeReasonBytesMax));
    return false;
  }
}

/** Only a stored session ends when its user is suspended or deleted. If it cannot be removed afterward, it expires. */
async function storeWhileConnected(sessions: Sessions, client: Client, { userId, place }: Session): Promise<Session> {
  const { session } = await sessions.open(userId, { place, delegatedForMs: limits.userTokenMsMax });
  client
    .whenClosed()
    .then(() => sessions.end(session.sessionId))
    .catch(() => undefined);
  return session;
}
