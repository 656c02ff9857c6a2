import type { Sessions, SignedIn } from './sessions.ts';
import { apiError } from '../errors.ts';

/** Longer than every token that we make. A longer one need not be hashed. */
const bearerPattern = /^bearer +([\x21-\x7e]{1,200}) *$/i;

/**
 * The session that an `Authorization` header opens; null without a header. @throws UNAUTHENTICATED for a token that opens none: an answer as if nobody
 * had signed in would hide from a client that its session has ended. @throws FORBIDDEN for the token of an app.
 */
export async function findSession(sessions: Sessions, authorization: string | undefined | null): Promise<SignedIn | null> {
  const session = await findScopedSession(sessions, authorization);
  if (session?.app) throw apiError('FORBIDDEN', 'The token of an app opens only the API for apps. Log in to get one for this API.');
  return session;
}

/** The same for callers that hold an app to its scopes. */
export async function findScopedSession(sessions: Sessions, authorization: string | undefined | null): Promise<SignedIn | null> {
  if (authorization === undefined || authorization === null || authorization === '') return null;
  const token = bearerPattern.exec(authorization)?.[1];
  const session = token === undefined ? null : await sessions.find(token);
  if (session === null) throw apiError('UNAUTHENTICATED', 'This session has ended, or the token is not one of ours. Log in again.');
  return session;
}
