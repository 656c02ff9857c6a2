import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { parseHandleInput } from '../../model/lookups.ts';
import { attemptKeyOf } from '../accounts/check-password.ts';
import { noPassword } from '../accounts/login-methods.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import { latestAddresses } from '../email/queries.ts';
import { findApplication, type Application } from './applications.ts';

/** Returns the error code for a failed login. This is how applicants learn their status, even on sites without email. */
export async function loginFailureCode(context: Context, handleInput: string, password: string) {
  const { services } = context;
  const handle = parseHandleInput(handleInput);
  const application = handle && (await findApplication(services, handle));
  if (!application || !(await verifyApplicantPassword(services, application, password))) return 'wrong-credentials';
  // Refund the attempt, so that checking often causes no lockout. Do not reset the counter: a rejected applicant's handle may now belong to
  // someone else.
  await services.attempts.refund(...attemptKeyOf(context, application.handle));
  return application.state === 'refused' ? 'application-refused' : 'application-pending';
}

export async function verifyApplicantPassword(
  { passwords }: NetworkServices,
  { command }: Application,
  password: string,
): Promise<boolean> {
  return [...password].length <= limits.passwordLengthMax && passwords.verify(password, command.passwordHash);
}

/** Applicants have no session at sign-up, when everyone else is offered a recovery code. */
export async function needsRecoveryCode({ database }: NetworkServices, userId: UserId): Promise<boolean> {
  const found = await database.query({
    text: `select from ${live}.users where id = $1 and password_hash <> $2
      and exists (select from ${live}.mod_record where user_id = $1 and kind = 'APPLICATION_APPROVED')
      and not exists (select from ${live}.recovery_codes where user_id = $1)
      and not exists (select from ${latestAddresses} where user_id = $1 and address <> '')`,
    values: [userId, noPassword],
  });
  return found.length > 0;
}
