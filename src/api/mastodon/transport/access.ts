import { findScopedSession } from '../../../gateway/sessions/find-session.ts';
import type { Session } from '../../../gateway/sessions/sessions.ts';
import type { NetworkServices } from '../../../network/model/context.ts';
import { covers } from '../../../network/identity/oauth/scopes.ts';
import type { Route, Scope } from '../route.ts';
import { invalidToken, MastodonError } from './errors.ts';

/**
 * Authenticates the caller and checks the route's scope.
 * @throws {MastodonError}
 * @throws UNAUTHENTICATED
 */
export async function authenticate(
  { sessions }: NetworkServices,
  { scope, allowsAnonymous }: Pick<Route, 'scope' | 'allowsAnonymous'>,
  authorization: string | undefined,
): Promise<Session | null> {
  if (scope === null) return null;
  const session = await findScopedSession(sessions, authorization);
  if (session === null && !allowsAnonymous) throw invalidToken();
  // Mastodon's scopes divide the writes differently: one of them covers both posts and direct messages.
  if (session?.scopes && !hasScope(session, scope))
    throw new MastodonError(403, 'A user token with scopes can only read through the Mastodon API.');
  if (session !== null && !hasScope(session, scope))
    throw new MastodonError(403, `This action is outside the authorized scopes: it needs "${scope}".`);
  return session;
}

/** First-party sessions are not limited by scopes. */
export function hasScope({ app, scopes }: Session, needed: Scope): boolean {
  if (scopes) return covers(['read'], needed);
  return app === undefined || covers(app.scopes, needed);
}
