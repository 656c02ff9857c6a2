import { sendCommand } from '../../../gateway/send-command.ts';
import { viewerOf } from '../../../gateway/context.ts';
import type { Context } from '../../model/context.ts';
import { fail, toResult, type Result } from '../../model/result.ts';
import { sendSecurityNotice } from '../accounts/security-notices.ts';
import { noPassword } from '../accounts/login-methods.ts';
import { findApplicationState, removeApplicationsByIdentity } from '../registration/applications.ts';
import { signUp, type SignUpResult, type SignUpRequest } from '../registration/sign-up.ts';
import { withIdentity } from './ownership.ts';

/** Creates an account for an identity, or submits its application. An identity has at most one of either. */
export function signUpWithIdentity(
  context: Context,
  identity: string,
  { handle, name, invitation, reason }: Pick<SignUpRequest, 'handle' | 'name' | 'invitation' | 'reason'>,
): Promise<SignUpResult> {
  const { services } = context;
  return withIdentity(services, identity, async (owner) => {
    if (owner) return fail('identity-taken');
    const state = await findApplicationState(services, identity);
    const result = await signUp(context, {
      handle,
      name,
      invitation,
      reason,
      admitted: services.provider?.admitsAll ?? false,
      hasPendingApplication: state !== undefined && state !== 'refused',
      command: async () => ({ type: 'RegisterUser', handle, name, passwordHash: noPassword, identity }),
      ownsApplication: async ({ command }) => command.identity === identity,
    });
    if (state !== undefined && result.ok) await removeApplicationsByIdentity(services, identity);
    return result;
  });
}

/** Links an identity to the viewer's account, and withdraws its application if it has one. */
export function linkIdentity(context: Context, identity: string): Promise<Result> {
  const { services } = context;
  const viewerId = viewerOf(context);
  return withIdentity(services, identity, async (owner) => {
    if (owner) return owner === viewerId ? { ok: true } : fail('identity-taken');
    const result = await sendCommand(context, { type: 'LinkIdentity', identity }, null);
    if (result.accepted) {
      await sendSecurityNotice(services, viewerId, { kind: 'provider-linked' });
      await removeApplicationsByIdentity(services, identity);
    }
    return toResult(result, 'answer');
  });
}
