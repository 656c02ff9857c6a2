import type { AppGrant } from '../../../gateway/sessions/sessions.ts';
import type { Context } from '../../model/context.ts';
import type { Result } from '../../model/result.ts';
import type { SessionResult } from '../accounts/open-session.ts';
import { requireReauthentication } from '../accounts/reauthentication.ts';
import { sendSecurityNotice } from '../accounts/security-notices.ts';
import { register, type RegisterInput } from '../registration/service/register.ts';
import { revokeAppToken, findApp, findAppToken, type App } from './apps.ts';
import { createCode } from './codes.ts';
import { makeAppPermanent } from './outbox.ts';
import { buildRedirectUrl, parseRequest } from './request.ts';
import { revokeSession } from '../accounts/revoke-session.ts';

/** Authorizes an app. `query` is the query string of its authorization request. */
export async function allowApp(
  context: Context,
  input: { readonly query: string },
): Promise<Result<{ readonly code: string; readonly url: string | null }>> {
  // Otherwise, a stolen token could be exchanged for one that never expires.
  const failure = await requireReauthentication(context);
  if (failure) return failure;
  const request = await parseRequest(context, input.query);
  const code = await createCode(context, request);
  await sendSecurityNotice(context.services, context.session!.userId, { kind: 'app-authorized', app: request.app.name });
  return { ok: true, code, url: buildRedirectUrl(request, `code=${code}`) };
}

/** Signs a user up through an app, which gets the session. */
export async function registerThroughApp(context: Context, app: AppGrant, input: RegisterInput): Promise<SessionResult> {
  const result = await register(context, input, { app });
  if (result.ok) await makeAppPermanent(context.services, app.id);
  return result;
}

/** Returns false if the token is not the app's own. Revoking an unknown token succeeds. */
export async function revokeToken(context: Context, app: App, token: string): Promise<boolean> {
  const session = await context.services.sessions.find(token);
  const holder = session ? session.app : ((await findAppToken(context, token)) ?? app);
  if (holder?.id !== app.id) return false;
  await (session ? revokeSession(context, session.sessionId) : revokeAppToken(context, token));
  return true;
}

/** Accepts both a user's token and the app's own. */
export async function getAppByToken(context: Context, token: string): Promise<App | undefined> {
  const grant = (await context.services.sessions.find(token))?.app ?? (await findAppToken(context, token));
  return grant ? findApp(context, grant.id) : undefined;
}
