import { findScopedSession } from '../../../gateway/sessions/find-session.ts';
import type { SignedIn } from '../../../gateway/sessions/sessions.ts';
import type { NetworkServices } from '../../../network/model/context.ts';
import { covers } from '../../../network/identity/oauth/scopes.ts';
import type { Route, Scope } from '../route.ts';
import { invalidToken, Refusal } from './refusal.ts';

/** Who calls a route. @throws {Refusal} @throws UNAUTHENTICATED */
export async function signIn(
  { sessions }: NetworkServices,
  { scope, open }: Pick<Route, 'scope' | 'open'>,
  authorization: string | undefined,
): Promise<SignedIn | null> {
  if (scope === null) return null;
  const session = await findScopedSession(sessions, authorization);
  if (session === null && !open) throw invalidToken();
  if (session !== null && !allows(session, scope))
    throw new Refusal(403, `This action is outside the authorized scopes: it needs "${scope}".`);
  return session;
}

/** A session of the site has no scopes, and may do everything. */
export function allows({ app }: SignedIn, needed: Scope): boolean {
  return app === undefined || covers(app.scopes, needed);
}
