import { limits } from '../../../../config/limits.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { parseHandleInput } from '../../../model/lookups.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail, type Result } from '../../../model/result.ts';
import { createChallengeStore } from '../challenges.ts';
import { completeLogin, type SessionResult } from '../open-session.ts';
import { requireReauthentication } from '../reauthentication.ts';
import { findCredentials } from '../queries.ts';
import { resolveHandle } from '../../../model/handle-holders.ts';

const links = createChallengeStore<{ sessionId: string }>('link', limits.logInLinkMs);

export async function createLoginLink(context: Context): Promise<Result<{ readonly url: string }>> {
  const failure = await requireReauthentication(context);
  if (failure) return failure;
  await waitForLogTail(context.services);
  const viewer = await context.loaders.users.load(viewerOf(context));
  if (viewer === null) return fail('user-not-found');
  const secret = await links.create(context, { sessionId: context.session!.sessionId });
  // The secret is in the URL fragment, so it never appears in proxy logs.
  return { ok: true, url: `${context.clientInfo.publicUrl}/link#${viewer.handle}.${secret}` };
}

export async function loginByLink(context: Context, input: { readonly handle: string; readonly secret: string }): Promise<SessionResult> {
  const { services } = context;
  await waitForLogTail(services);
  const link = await links.consume(context, input.secret);
  const handle = parseHandleInput(input.handle);
  const userId = link && handle && (await resolveHandle(handle, context));
  const credentials = link && userId && (await findCredentials(services.database, userId));
  if (!credentials) return fail('login-expired');
  // The session that created the link must still be active, and must belong to the account that the page displayed.
  const sessions = await services.sessions.list(credentials.userId);
  return sessions.some(({ sessionId }) => sessionId === link.sessionId) ? completeLogin(context, credentials) : fail('login-expired');
}
