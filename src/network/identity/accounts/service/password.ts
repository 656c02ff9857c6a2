import { limits } from '../../../../config/limits.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { isLongEnough } from '../../../../gateway/sessions/passwords.ts';
import type { Context } from '../../../model/context.ts';
import { fail, toFailure, toResult, type Result } from '../../../model/result.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import { unlinkDuplicateIdentity } from '../../oidc/ownership.ts';
import { confirmPassword } from '../check-password.ts';
import type { SessionResult } from '../open-session.ts';
import { requireReauthentication, recordReauthentication } from '../reauthentication.ts';
import { findCredentials } from '../queries.ts';
import { sendSecurityNotice } from '../security-notices.ts';
import { noPassword } from '../login-methods.ts';

interface ChangePasswordInput {
  readonly oldPassword?: string | null;
  readonly newPassword: string;
  readonly commandId?: string | null;
}

export async function changePassword(context: Context, input: ChangePasswordInput): Promise<SessionResult> {
  const { services, session } = context;
  const viewerId = viewerOf(context);
  const hasCommandId = typeof input.commandId === 'string';
  checkStorable(input.newPassword, 'newPassword');
  if (!isLongEnough(input.newPassword)) return fail('password-too-short', 'newPassword');
  const failure = await requireReauthentication(context, input.oldPassword, 'oldPassword');
  // In a retry after a lost response, the old password is no longer valid.
  if (failure && !(hasCommandId && input.oldPassword != null && (await confirmPassword(context, input.newPassword)))) return failure;

  const passwordHash = await services.passwords.hash(input.newPassword);
  const keptSession = session!.sessionId;
  const result = await sendCommand(context, { type: 'ChangePassword', passwordHash, keptSession }, input.commandId);
  if (!result.accepted) return toFailure(result, 'newPassword');
  await services.sessions.endAll(viewerId, result.position, keptSession);
  await services.caughtUp.waitFor(['network'], result.position, limits.caughtUpTimeoutMs);
  if (result.repeated && hasCommandId && !(await confirmPassword(context, input.newPassword)))
    return fail('command-id-reused', 'commandId');
  // If the client sent no command id, `repeated` only means that the gateway had to resend the command.
  if (!(result.repeated && hasCommandId)) await sendSecurityNotice(services, viewerId, { kind: 'password-changed' });
  const { expiresAt } = session!;
  return toResult(result, 'newPassword', { userId: viewerId, session: Promise.resolve({ token: null, expiresAt }) });
}

export async function removePassword(context: Context): Promise<Result> {
  const failure = await requireReauthentication(context);
  if (failure) return failure;
  const { userId, sessionId } = context.session!;
  await unlinkDuplicateIdentity(context);
  const hadPassword = await hasPassword(context);
  const result = await sendCommand(context, { type: 'RemovePassword', keptSession: sessionId }, null);
  if (!result.accepted) return fail(result.rejection);
  await context.services.sessions.endAll(userId, result.position, sessionId);
  if (hadPassword) await sendSecurityNotice(context.services, userId, { kind: 'method-removed' });
  return { ok: true };
}

export async function reauthenticateByPassword(context: Context, input: { readonly password: string }): Promise<Result> {
  return (await requireReauthentication(context, input.password)) ?? recordReauthentication(context);
}

export async function hasPassword(context: Context): Promise<boolean> {
  return (await findCredentials(context.services.database, viewerOf(context)))?.passwordHash !== noPassword;
}
