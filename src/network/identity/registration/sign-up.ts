import { isDeepStrictEqual } from 'node:util';
import { limits } from '../../../config/limits.ts';
import { userIdOf } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import { parseChosenId, sendCommand } from '../../../gateway/send-command.ts';
import type { CommandResult } from '../../../gateway/context.ts';
import { parseText } from '../../instance/about/typed-text.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { live } from '../../model/live-schema.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, failureOf } from '../../model/result.ts';
import type { Failure } from '../../model/result.ts';
import { allowAttempt } from '../accounts/check-password.ts';
import type { RegisterUser } from '../accounts/commands.ts';
import { apply, findApplication, removeApplication } from './applications.ts';
import type { Applicant, Application } from './applications.ts';
import { isInvited, takePlace } from './invitations.ts';
import { tellOfApplication } from './mails.ts';

export interface Newcomer {
  readonly handle: Handle;
  readonly name: string;
  readonly invitation?: string | null | undefined;
  readonly reason?: string | null | undefined;
  /** Somebody whom the operator trusts has let this person in, even when registration is closed. */
  readonly admitted?: boolean | undefined;
  /** The same person has already applied, possibly for another handle. */
  readonly hasPendingApplication?: boolean;
  readonly mailbox?: Applicant['mailbox'];
  readonly commandId?: string | null | undefined;
  /** Not called for whom the door is shut, since hashing a password is dear. */
  command(): Promise<RegisterUser>;
  /** Did the same person send this application? By default: if it has the same command. */
  hasSent?(application: Application): Promise<boolean>;
}

export type Joined =
  | { readonly refusal: Failure }
  | { readonly userId: UserId; readonly result: Extract<CommandResult, { accepted: true }> };

const no = (...error: Parameters<typeof fail>): Joined => ({ refusal: fail(...error) });
const handleTaken = () => no('handle-taken', 'handle');
const invitationInvalid = () => no('invitation-invalid', 'invitation');

/** The one door for all who sign up by themselves. An application ends in the refusal `application-pending`. @throws RATE_LIMITED */
export async function join(context: Context, newcomer: Newcomer): Promise<Joined> {
  const { services } = context;
  const { handle, name, invitation, commandId, mailbox = null } = newcomer;
  const reason = parseText(newcomer.reason ?? '', 'reason', limits.siteTextLengthMax);
  // Before it can cost a place of an invitation.
  parseChosenId(commandId);
  const userId = userIdOf(handle, services.namespace);
  const [way, application] = await Promise.all([
    newcomer.admitted ? 'OPEN' : services.registrationMode.read(),
    findApplication(services, handle),
  ]);
  const code = invitation && way !== 'CLOSED' && (await isInvited(services, invitation, userId)) ? invitation : undefined;
  // An invitation has a count of its own, and a whole school may stand behind one address.
  const countAttempt = async () => code || newcomer.admitted || allowAttempt(await services.attempts.register(context.clientInfo.address));
  const isReserved = services.operators.reserve(userId);

  // For a user who exists the actor answers: a client may repeat a command whose answer was lost.
  if ((way === 'OPEN' && !isReserved && !code && !application) || (await wasGiven(services, userId))) {
    await countAttempt();
    return openAccount(context, userId, await newcomer.command(), commandId);
  }

  if (isReserved) return handleTaken();
  if (way === 'CLOSED') return no('registration-closed');
  const mustApply = way !== 'OPEN' && !code;
  if (mustApply && invitation) return invitationInvalid();
  if (mustApply && way === 'INVITED') return no('invitation-needed', 'invitation');
  if (mustApply && newcomer.hasPendingApplication) return no('application-pending');
  if (mustApply && reason === '') return no('reason-needed', 'reason');
  await countAttempt();
  const command = await newcomer.command();
  const isHeld = application !== undefined && application.state !== 'refused';
  if (isHeld && !((await newcomer.hasSent?.(application)) ?? isDeepStrictEqual(application.command, command))) return handleTaken();
  if (mustApply) return isHeld ? no('application-pending') : askToJoin(context, { handle, name, reason, mailbox, command });

  if (code && !(await takePlace(services, code, userId)) && way !== 'OPEN') return invitationInvalid();
  const joined = await openAccount(context, userId, command, commandId);
  if (application) await removeApplication(services, application.id);
  return joined;
}

export async function openAccount(
  context: Context,
  userId: UserId,
  command: RegisterUser,
  commandId: Newcomer['commandId'],
): Promise<Joined> {
  const result = await sendCommand(context, command, commandId, userId);
  return result.accepted ? { userId, result } : { refusal: failureOf(result, 'handle') };
}

async function askToJoin(context: Context, applicant: Applicant): Promise<Joined> {
  if (!(await apply(context, applicant))) return handleTaken();
  await tellOfApplication(context.services, applicant);
  return no('application-pending');
}

/** Also to somebody who is suspended or has left. */
async function wasGiven(services: NetworkServices, userId: UserId): Promise<boolean> {
  await waitForLogTail(services);
  return (await services.database.query({ text: `select from ${live}.users where id = $1`, values: [userId] })).length > 0;
}
