import type { ServerKeys } from './server-keys.ts';
import { bearerTokenOf, findSession } from './find-session.ts';
import type { Session, Sessions } from './sessions.ts';
import { apiError, badUserInput, hasCode } from '../errors.ts';
import { limits } from '../../config/limits.ts';

export interface Credentials {
  readonly session: Session | null;
  readonly hasServerKey: boolean;
}

export interface CredentialServices {
  readonly sessions: Sessions;
  readonly serverKeys?: ServerKeys | undefined;
  /**
   * Returns the session in which a server key acts for a user. It is not stored, and has an empty id.
   * @throws if there is no such user.
   */
  actAs?(externalId: string): Promise<Session>;
}

/** The headers of a request, or the connection parameters of a WebSocket. */
export interface CredentialHeaders {
  readonly authorization?: string | undefined;
  readonly 'starling-user'?: unknown;
}

export const anonymous: Credentials = { session: null, hasServerKey: false };

/**
 * @throws UNAUTHENTICATED for an invalid token, key or external id.
 * @throws FORBIDDEN for an app token or a suspended user.
 */
export async function findCredentials(services: CredentialServices, headers: CredentialHeaders): Promise<Credentials> {
  const { authorization = '', 'starling-user': user } = headers;
  if (services.serverKeys?.includes(bearerTokenOf(authorization) ?? '')) {
    const session = user === undefined ? undefined : await services.actAs?.(decodeExternalId(user));
    return { session: session ?? null, hasServerKey: true };
  }
  try {
    if (user !== undefined)
      throw apiError('UNAUTHENTICATED', 'Starling-User requires a server key. Send it as "Authorization: Bearer KEY".');
    return { session: await findSession(services.sessions, authorization), hasServerKey: false };
  } catch (error) {
    const reason = hasCode(error, 'UNAUTHENTICATED') && explainWrongKey(services, authorization);
    throw reason ? apiError('UNAUTHENTICATED', reason) : error;
  }
}

/** A wrong key should not be reported as an expired session. Returns undefined if the header was probably not meant to contain a key. */
function explainWrongKey({ serverKeys }: CredentialServices, authorization: string): string | undefined {
  const token = bearerTokenOf(authorization) ?? '';
  if (authorization === '' || /^s[a-z]_[\w-]{43}$/.test(token)) return undefined;
  if (serverKeys && token === '') return 'The Authorization header must be "Bearer", a space, and one user token or server key.';
  if (serverKeys) return 'This is neither a user token nor one of STARLING_SERVER_KEYS. The key may have been retired.';
  if (token.length < limits.serverKeyLengthMin) return undefined;
  return 'This is not a user token, and this gateway accepts no server keys: STARLING_SERVER_KEYS is not set.';
}

function decodeExternalId(header: unknown): string {
  try {
    // Node reads headers as Latin-1, so unencoded UTF-8 would silently become another id.
    if (typeof header === 'string' && /^[ -~]+$/.test(header)) return decodeURIComponent(header);
  } catch {
    // Reported below.
  }
  throw badUserInput('Starling-User must be an external id, percent-encoded as by encodeURIComponent.');
}
