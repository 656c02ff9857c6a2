import { hasCode } from '../../../gateway/errors.ts';
import { bearerTokenOf, findScopedSession } from '../../../gateway/sessions/find-session.ts';
import type { Session } from '../../../gateway/sessions/sessions.ts';
import type { NetworkServices } from '../../../network/model/context.ts';
import { findAppToken } from '../../../network/identity/oauth/apps.ts';
import { covers } from '../../../network/identity/oauth/scopes.ts';
import type { Route, Scope } from '../route.ts';
import { invalidToken, MastodonError } from './errors.ts';

/**
 * Authenticates the caller and checks the route's scope.
 * @throws {MastodonError}
 * @throws UNAUTHENTICATED
 */
export async function authenticate(
  services: NetworkServices,
  { scope, allowsAnonymous }: Pick<Route, 'scope' | 'allowsAnonymous'>,
  authorization: string | undefined,
): Promise<Session | null> {
  if (scope === null) return null;
  const session = await findScopedSession(services.sessions, authorization).catch(async (error: unknown) => {
    // An app that previews the site before anyone has logged in may send its own token, which has no user.
    const token = allowsAnonymous && hasCode(error, 'UNAUTHENTICATED') && bearerTokenOf(authorization!);
    if (token && (await findAppToken({ services }, token))) return null;
    throw error;
  });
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
