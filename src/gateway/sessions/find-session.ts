import { serverMessage } from '../../i18n/server-message.ts';
import type { Sessions, Session } from './sessions.ts';
import { apiError } from '../errors.ts';

/** The length limit exceeds every token that we issue, and avoids hashing oversized input. */
const bearerPattern = /^bearer +([\x21-\x7e]{1,200}) *$/i;

/**
 * Returns the session for an `Authorization` header, or null if there is no header.
 * @throws UNAUTHENTICATED for an invalid token. Treating it as anonymous would hide from the client that its session has ended.
 * @throws FORBIDDEN for an OAuth app token.
 */
export async function findSession(sessions: Sessions, authorization: string | undefined | null): Promise<Session | null> {
  const session = await findScopedSession(sessions, authorization);
  if (session?.app)
    throw apiError('FORBIDDEN', 'OAuth app tokens only work with the Mastodon API. Log in to get a session token for this API.');
  return session;
}

/** Like `findSession`, but also accepts app tokens. The caller must enforce their scopes. */
export async function findScopedSession(sessions: Sessions, authorization: string | undefined | null): Promise<Session | null> {
  if (authorization === undefined || authorization === null || authorization === '') return null;
  const token = bearerTokenOf(authorization);
  const session = token === undefined ? null : await sessions.find(token);
  if (session === null) throw apiError('UNAUTHENTICATED', serverMessage('error.sessionExpired'));
  return session;
}

export function bearerTokenOf(authorization: string): string | undefined {
  return bearerPattern.exec(authorization)?.[1];
}
