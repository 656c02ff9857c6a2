import { parseEmailAddress } from '../../../../config/addresses/mail-address.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { apiError, badUserInput } from '../../../../gateway/errors.ts';
import type { SessionSummary } from '../../../../gateway/sessions/sessions.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import type { Context, NetworkServices } from '../../../model/context.ts';
import { fail, toResult, type Failure, type Result } from '../../../model/result.ts';
import { loginFailureCode } from '../../registration/applicants.ts';
import { checkPassword, checkPasswordByEmail } from '../check-password.ts';
import { completeLogin, type SessionResult } from '../open-session.ts';
import { revokeSession } from '../revoke-session.ts';

interface LoginInput {
  readonly handle: string;
  readonly password: string;
}

/** How long a login waits for the read model before it looks up the user. */
const logInCaughtUpTimeoutMs = 1_000;

const wrongEmailOrPassword: Failure = {
  ok: false,
  error: {
    code: 'wrong-credentials',
    message: serverMessage('error.wrongEmailOrPassword'),
    field: null,
  },
};

export async function login(context: Context, input: LoginInput): Promise<SessionResult> {
  const { services } = context;
  const email = parseEmailAddress(input.handle);
  if (email !== undefined) {
    const owner = await checkPasswordByEmail(context, email, input.password);
    return owner === null ? wrongEmailOrPassword : completeLogin(context, owner);
  }
  const credentials = await checkPassword(context, input.handle, input.password, () => catchUpBriefly(services));
  if (credentials === null) return fail(await loginFailureCode(context, input.handle, input.password));
  return completeLogin(context, credentials);
}

export async function logout(context: Context): Promise<Result> {
  const { session, hasServerKey } = context;
  if (session === null) throw apiError('UNAUTHENTICATED');
  if (hasServerKey) throw badUserInput("A server key has no session to end. To revoke the user's tokens, call logoutEverywhere.");
  await revokeSession(context, session.sessionId);
  return { ok: true };
}

export async function logoutEverywhere(context: Context): Promise<Result> {
  const viewerId = viewerOf(context);
  const result = await sendCommand(context, { type: 'EndSessions' }, null);
  if (result.accepted) await context.services.sessions.endAll(viewerId, result.position);
  return toResult(result, 'commandId');
}

export function listSessions(context: Context): Promise<readonly SessionSummary[]> {
  return context.services.sessions.list(viewerOf(context));
}

export async function endSession(context: Context, id: string): Promise<Result> {
  const own = await listSessions(context);
  // An expired session and another user's session are both ignored.
  if (own.some(({ sessionId }) => sessionId === id)) await revokeSession(context, id);
  return { ok: true };
}

/** Lets users log in right after registering. Every login waits, so that timing does not reveal which accounts exist. */
async function catchUpBriefly({ logTail, caughtUp }: NetworkServices): Promise<void> {
  const tail = await logTail();
  if (tail) await caughtUp.waitFor(['network'], tail, logInCaughtUpTimeoutMs);
}
