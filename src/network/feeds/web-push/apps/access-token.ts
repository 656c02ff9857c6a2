import type { Session } from '../../../../gateway/sessions/sessions.ts';
import type { SiteKey } from '../../../../platform/site-key.ts';

// Apps find the account of a notification by the access token in its payload. Sessions store only a hash, so the subscription keeps the token,
// encrypted with the site key, and the token is deleted with it.

const purposeOf = (sessionId: string): string => `push access token:${sessionId}`;

/** Returns undefined without a site key. The token of a web session is never stored, because it has no scopes. */
export function sealAccessToken(siteKey: SiteKey | undefined, session: Session, token: string): string | undefined {
  return session.app && siteKey?.seal(purposeOf(session.sessionId), token);
}

export function openAccessToken(siteKey: SiteKey | undefined, sessionId: string, sealed: string | undefined): string | undefined {
  return sealed === undefined ? undefined : siteKey?.open(purposeOf(sessionId), sealed);
}
