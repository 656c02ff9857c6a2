import { limits } from '../../../../config/limits.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { parseHandleInput } from '../../../model/lookups.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail } from '../../../model/result.ts';
import type { Result } from '../../../model/result.ts';
import { challengesOf } from '../challenges.ts';
import { completeSignIn } from '../open-session.ts';
import type { SessionResult } from '../open-session.ts';
import { requireReauthentication } from '../reauthentication.ts';
import { findCredentials } from '../queries.ts';

const links = challengesOf<{ sessionId: string }>('link', limits.logInLinkMs);

export async function createLoginLink(context: Context): Promise<Result<{ readonly url: string }>> {
  const refusal = await requireReauthentication(context);
  if (refusal) return refusal;
  await waitForLogTail(context.services);
  const viewer = await context.loaders.users.load(viewerOf(context));
  if (viewer === null) return fail('user-not-found');
  const secret = await links.make(context, { sessionId: context.session!.sessionId });
  // The fragment of a URL never reaches the log of a proxy.
  return { ok: true, url: `${context.clientInfo.publicUrl}/link#${viewer.handle}.${secret}` };
}

export async function loginByLink(context: Context, input: { readonly handle: string; readonly secret: string }): Promise<SessionResult> {
  const { services } = context;
  await waitForLogTail(services);
  const link = await links.take(context, input.secret);
  const handle = parseHandleInput(input.handle);
  const credentials = link && handle && (await findCredentials(services.database, handle));
  if (!credentials) return fail('login-expired');
  // It ends with the session that made it, which must be one of the account that the page has named.
  const sessions = await services.sessions.list(credentials.userId);
  return sessions.some(({ sessionId }) => sessionId === link.sessionId) ? completeSignIn(context, credentials) : fail('login-expired');
}
