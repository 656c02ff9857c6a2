import { positionParameter } from '../../../../events/position.ts';
import { isLongEnough } from '../../../../gateway/sessions/passwords.ts';
import type { AppGrant } from '../../../../gateway/sessions/sessions.ts';
import { parseRecipient } from '../../../instance/mail/recipient.ts';
import type { Context } from '../../../model/context.ts';
import { parseHandleInput } from '../../../model/lookups.ts';
import { waitForPosition } from '../../../model/read-your-writes.ts';
import { fail } from '../../../model/result.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import { attemptKeyOf, enforceAttemptLimit, checkPassword } from '../../accounts/check-password.ts';
import { parseName } from '../../accounts/names.ts';
import { openSession, type SessionResult } from '../../accounts/open-session.ts';
import { verifyApplicantPassword } from '../applicants.ts';
import { isInvited } from '../invitations/store.ts';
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

interface RegisterOptions {
  /** The new session belongs to this app. */
  readonly app?: AppGrant | undefined;
  /** Ignores the registration mode. */
  readonly hasSetupLink?: boolean;
}

/** Signs a user up with a password. */
export async function register(
  context: Context,
  input: RegisterInput,
  { app, hasSetupLink }: RegisterOptions = {},
): Promise<SessionResult> {
  const { services } = context;
  const { password, invitation, reason, commandId } = input;
  checkStorable(password, 'password');
  const enteredName = parseName(input.name ?? '');
  const handle = parseHandleInput(input.handle);
  if (handle === undefined) return fail('handle-invalid', 'handle');
  if (!isLongEnough(password)) return fail('password-too-short', 'password');
  const name = enteredName ?? handle;
  const mailbox = input.email && services.mail.enabled ? parseRecipient(input.email, input.language) : null;

  const result = await signUp(context, {
    handle,
    name,
    invitation,
    reason,
    mailbox,
    admitted: hasSetupLink,
    becomesOperator: hasSetupLink,
    commandId,
    command: async () => ({ type: 'RegisterUser', handle, name, passwordHash: await services.passwords.hash(password) }),
    async ownsApplication(application) {
      // This checks a password, so it counts as a login attempt.
      enforceAttemptLimit(await services.attempts.logIn(...attemptKeyOf(context, handle)));
      return verifyApplicantPassword(services, application, password);
    },
  });
  if (!result.ok) return result;
  const { userId, position, repeated } = result;
  // A retry gets a new session only with the correct password, because others may know the command id. If the client sent no id, `repeated`
  // only means that the gateway resent the command.
  let place = positionParameter(position);
  if (repeated && typeof commandId === 'string') {
    const credentials = await checkPassword(context, handle, password, () => waitForPosition(services, ['network'], position));
    if (credentials === null) return fail('handle-taken', 'handle');
    if (credentials.suspended) return fail('account-suspended');
    place = credentials.sessionsValidFrom;
  }
  await requestEmailConfirmation(services, userId, { handle, mailbox }, context.clientInfo.address);
  return { ...result, ...openSession(context, userId, place, app) };
}

export async function isInvitationValid(context: Context, code: string): Promise<boolean> {
  return (await getRegistrationMode(context)) !== 'CLOSED' && isInvited(context.services, code, null);
}
