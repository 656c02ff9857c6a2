import { isDeepStrictEqual } from 'node:util';
import { limits } from '../../../config/limits.ts';
import { nameIdOf, type UserId } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import { parseClientCommandId, sendCommand } from '../../../gateway/send-command.ts';
import { parseText } from '../../instance/about/text-input.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, toFailure, type Result } from '../../model/result.ts';
import type { Position } from '../../../events/position.ts';
import { enforceAttemptLimit } from '../accounts/check-password.ts';
import type { RegisterUser } from '../accounts/commands.ts';
import { createApplication, findApplication, removeApplication, type Applicant, type Application } from './applications.ts';
import { isInvited, redeemInvitation } from './invitations/store.ts';
import { notifyStaffOfApplication } from './mails.ts';
import { isStranger } from '../../instance/new-site/strangers.ts';
import { smallCommunity } from '../../instance/small-community/setting.ts';
import { rethrowAsApiError } from '../../model/settings/append-failure.ts';
import { planAccount, prepareAccount, type AccountPlan, type Registration } from '../handles/new-account.ts';
import { sendAs } from '../roles/caller.ts';

export interface SignUpRequest {
  readonly handle: Handle;
  readonly name: string;
  readonly invitation?: string | null | undefined;
  readonly reason?: string | null | undefined;
  /** A trusted identity provider or a setup link has admitted this person, even if registration is closed. */
  readonly admitted?: boolean | undefined;
  readonly becomesOperator?: boolean | undefined;
  /** The same person has already applied, possibly for another handle. */
  readonly hasPendingApplication?: boolean;
  readonly mailbox?: Applicant['mailbox'];
  readonly commandId?: string | null | undefined;
  /** Called as late as possible, because hashing a password is expensive. */
  command(): Promise<Registration>;
  /** Whether this person submitted the given application. By default, the commands are compared. */
  ownsApplication?(application: Application): Promise<boolean>;
}

export type SignUpResult = Result<{ readonly userId: UserId; readonly position: Position; readonly repeated: boolean }>;

const handleTaken = () => fail('handle-taken', 'handle');
const invitationInvalid = () => fail('invitation-invalid', 'invitation');

/**
 * Every self-service registration goes through this function. An application results in the error `application-pending`.
 * @throws RATE_LIMITED
 */
export async function signUp(context: Context, request: SignUpRequest): Promise<SignUpResult> {
  const { services } = context;
  const { handle, name, invitation, commandId, mailbox = null } = request;
  if (services.backendOnly && !request.admitted) return fail('registration-closed');
  const reason = parseText(request.reason ?? '', 'reason', limits.siteTextLengthMax);
  // Validated first, so that a malformed id does not use up an invitation.
  parseClientCommandId(commandId);
  const [chosenMode, isAwaitingSetup, application] = await Promise.all([
    request.admitted ? 'OPEN' : services.registrationMode.read(),
    !request.admitted && isStranger(context) && services.registrationMode.isUndecided(),
    findApplication(services, handle),
  ]);
  const mode = isAwaitingSetup && chosenMode === 'OPEN' ? 'INVITED' : chosenMode;
  const isReserved = services.operators.isReserved(nameIdOf(handle, services.namespace), request.becomesOperator);
  // An outdated plan is rejected by the actor, but only after an invitation was used up or an application was filed.
  if (mode !== 'OPEN' || isReserved || invitation || application) await waitForLogTail(services);
  const plan = await planAccount(services, handle);
  const { userId } = plan;
  const code = invitation && mode !== 'CLOSED' && (await isInvited(services, invitation, userId)) ? invitation : undefined;
  // Invitations have their own limit, and a whole school may share one IP address.
  const countAttempt = async () =>
    code || request.admitted || context.hasServerKey || enforceAttemptLimit(await services.attempts.register(context.clientInfo.address));

  // If the user already exists, the actor decides, because a client may be retrying a command whose response was lost.
  if ((mode === 'OPEN' && !isReserved && !code && !application) || plan.exists) {
    await countAttempt();
    return createAccount(context, plan, await request.command(), commandId);
  }

  if (isReserved) return handleTaken();
  if (mode === 'CLOSED') return fail('registration-closed');
  const mustApply = mode !== 'OPEN' && !code;
  if (mustApply && invitation) return invitationInvalid();
  if (mustApply && isAwaitingSetup) return fail('site-not-set-up');
  if (mustApply && mode === 'INVITED') return fail('invitation-needed', 'invitation');
  if (mustApply && request.hasPendingApplication) return fail('application-pending');
  if (mustApply && reason === '') return fail('reason-needed', 'reason');
  await countAttempt();
  const command = await request.command();
  const isHeld = application !== undefined && application.state !== 'refused';
  if (isHeld && !((await request.ownsApplication?.(application)) ?? isDeepStrictEqual(application.command, command))) return handleTaken();
  if (mustApply) return isHeld ? fail('application-pending') : submitApplication(context, { handle, name, reason, mailbox, command });

  const guest = code ? await redeem(services, code, userId) : undefined;
  if (code && !guest && mode !== 'OPEN') return invitationInvalid();
  const result = await createAccount(context, plan, { ...command, ...guest }, commandId);
  if (application) await removeApplication(services, application.id);
  return result;
}

export async function createAccount(
  context: Context,
  plan: AccountPlan,
  registration: Registration,
  commandId: SignUpRequest['commandId'],
): Promise<SignUpResult> {
  const { services } = context;
  const { userId } = plan;
  const command = await prepareAccount({ services, send: sendAs.bind(null, context) }, plan, registration);
  if (command === undefined) return handleTaken();
  const isWelcomed = services.settings.current(smallCommunity);
  const channelIds = [
    ...new Set([...(await services.firstChannels.findDefaults().catch(rethrowAsApiError)), ...(command.channelIds ?? [])]),
  ];
  const extras = { ...(isWelcomed && { isWelcomed }), ...(channelIds.length > 0 && { channelIds }) };
  const result = await sendCommand(context, { ...command, ...extras }, commandId, userId);
  if (!result.accepted) return toFailure(result, 'handle');
  // The first Home screen must show the channels. The account exists by now, so neither a lagging read model nor an error fails the sign-up.
  if (command.privateChannelIds)
    await services.firstChannels
      .admitGuest(userId)
      .catch((error: unknown) => services.logger.warn({ error: String(error) }, 'could not add a new member to their channels; retrying'));
  // So must every gateway know a handle that is not the key.
  if (command.firstHandle || (channelIds.length > 0 && !command.privateChannelIds))
    await services.caughtUp.waitFor(['network'], result.position, limits.caughtUpTimeoutMs).catch(() => undefined);
  return { ok: true, userId, commandId: result.commandId, position: result.position, repeated: result.repeated };
}

type GuestFields = Pick<RegisterUser, 'inviterId' | 'channelIds' | 'privateChannelIds' | 'linkCode'>;

/** Takes a use of the invitation, and then of its link. Returns undefined if either refuses. */
async function redeem(services: NetworkServices, input: string, userId: UserId): Promise<GuestFields | undefined> {
  const { firstChannels } = services;
  const redeemed = await redeemInvitation(services, input, userId);
  if (redeemed === undefined) return undefined;
  const { code, issuerId, channelIds, isLink } = redeemed;
  if (issuerId === null) return {};
  if (channelIds.length === 0) return { inviterId: issuerId };
  if (isLink) {
    const joined = (await firstChannels.hasPrivate(channelIds)) ? { privateChannelIds: channelIds, linkCode: code } : { channelIds };
    return (await firstChannels.useLink(channelIds[0]!, code, userId)) ? { inviterId: issuerId, ...joined } : undefined;
  }
  // The inviter may have lost a channel since they created the invitation.
  const { openIds, privateIds } = await firstChannels.findStillOffered(issuerId, channelIds, code);
  return {
    inviterId: issuerId,
    ...(openIds.length > 0 && { channelIds: openIds }),
    ...(privateIds.length > 0 && { privateChannelIds: privateIds }),
  };
}

async function submitApplication(context: Context, applicant: Applicant): Promise<SignUpResult> {
  if (!(await createApplication(context, applicant))) return handleTaken();
  await notifyStaffOfApplication(context.services, applicant);
  return fail('application-pending');
}
