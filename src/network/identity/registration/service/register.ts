import { placeText } from '../../../../events/position.ts';
import { isLongEnough } from '../../../../gateway/sessions/passwords.ts';
import type { AppGrant } from '../../../../gateway/sessions/sessions.ts';
import { parseRecipient } from '../../../instance/mail/recipient.ts';
import type { Context } from '../../../model/context.ts';
import { parseHandleInput } from '../../../model/lookups.ts';
import { waitForPosition } from '../../../model/read-your-writes.ts';
import { fail } from '../../../model/result.ts';
import { checkStorable } from '../../../model/storable.ts';
import { enforceAttemptLimit, checkPassword } from '../../accounts/check-password.ts';
import { parseName } from '../../accounts/names.ts';
import { signIn } from '../../accounts/open-session.ts';
import type { SessionResult } from '../../accounts/open-session.ts';
import { isPasswordOf } from '../applicants.ts';
import { isInvited } from '../invitations.ts';
import { signUp } from '../sign-up.ts';
import { requestEmailConfirmation } from '../mails.ts';
import { getRegistrationMode } from './mode.ts';

export interface RegisterInput {
  readonly handle: string;
  readonly password: string;
  readonly name?: string | null;
  readonly invitation?: string | null;
  readonly reason?: string | null;
  readonly email?: string | null;
  readonly language?: string | null;
  readonly commandId?: string | null;
}

/** Signing up with a password. `app`: gets the session. */
export async function register(context: Context, input: RegisterInput, app?: AppGrant): Promise<SessionResult> {
  const { services } = context;
  const { password, invitation, reason, commandId } = input;
  checkStorable(password, 'password');
  const typedName = parseName(input.name ?? '');
  const handle = parseHandleInput(input.handle);
  if (handle === undefined) return fail('handle-invalid', 'handle');
  if (!isLongEnough(password)) return fail('password-too-short', 'password');
  const name = typedName ?? handle;
  const mailbox = input.email && services.mail.enabled ? parseRecipient(input.email, input.language) : null;

  const joined = await signUp(context, {
    handle,
    name,
    invitation,
    reason,
    mailbox,
    commandId,
    command: async () => ({ type: 'RegisterUser', handle, name, passwordHash: await services.passwords.hash(password) }),
    async hasSent(application) {
      // It is a guess at a password like any other.
      enforceAttemptLimit(await services.attempts.logIn(handle, context.clientInfo.address));
      return isPasswordOf(services, application, password);
    },
  });
  if (!joined.ok) return joined;
  const { userId, position, repeated } = joined;
  // A client that repeats its command signs in again, but must know the password: others may know the command id.
  // Without an id from the client, the command was only repeated on its way to the actor.
  let place = placeText(position);
  if (repeated && typeof commandId === 'string') {
    const credentials = await checkPassword(context, handle, password, () => waitForPosition(services, ['network'], position));
    if (credentials === null) return fail('handle-taken', 'handle');
    if (credentials.suspended) return fail('account-suspended');
    place = credentials.sessionsFrom;
  }
  await requestEmailConfirmation(services, userId, { handle, mailbox }, context.clientInfo.address);
  return { ...joined, ...signIn(context, userId, place, app) };
}

export async function isInvitationValid(context: Context, code: string): Promise<boolean> {
  return (await getRegistrationMode(context)) !== 'CLOSED' && isInvited(context.services, code, null);
}
