import type { Command } from '../../../actors/decider.ts';
import type { CommandId, UserId } from '../../../events/ids.ts';
import { toCommandResult } from '../../../gateway/send-command.ts';
import type { NetworkServices } from '../../model/context.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { live } from '../../model/sql/live-schema.ts';
import { doesFollow, isInactive } from '../../visibility/accounts-sql.ts';

// An admission makes someone a member of a channel without a request or an answer. It takes three commits:
//
//   1. The channel checks the link, the inviter or the product's request, and records an invitation with `admitsAs`.
//   2. The user follows the channel, which is a request to join.
//   3. The channel accepts that request, unless a manager has withdrawn the invitation in the meantime.
//
// Several gateways may take these steps at once, and a job takes those that a crash left out. The command ids of the first two are derived
// from the log, so that a late repetition cannot admit a removed guest again, or turn a membership back into a request.

export interface Admission {
  readonly channelId: UserId;
  readonly userId: UserId;
  /** Set if the first step may be missing. */
  readonly inviterId?: UserId | null;
  /** Set if that step rests on a link, instead of the inviter's role. */
  readonly linkCode?: string | null;
}

export type AdmissionServices = Pick<NetworkServices, 'database' | 'commands' | 'logId' | 'logTail' | 'caughtUp'>;

/**
 * Returns once the read model shows the outcome.
 * @throws TIMEOUT, OVERLOADED, NOT_CAUGHT_UP
 */
export async function completeAdmission(services: AdmissionServices, { channelId, userId, inviterId, linkCode }: Admission): Promise<void> {
  async function send(to: UserId, command: Command, id?: string): Promise<boolean> {
    const { reply, commandId } = await services.commands.send(to, command, id === undefined ? {} : { commandId: id as CommandId });
    return toCommandResult(reply, commandId).accepted;
  }
  if (linkCode) await send(channelId, { type: 'AdmitGuestByLink', userId, code: linkCode }, `guest-${userId}`);
  else if (inviterId) await send(channelId, { type: 'AdmitGuest', userId, inviterId }, `guest-${userId}`);
  await waitForLogTail(services);
  const [admission] = await services.database.query<{ place: string; isMember: boolean }>({
    name: 'channel-admission',
    text: `select place, ${doesFollow('$2', '$1')} as "isMember" from ${live}.channel_admissions where (channel_id, user_id) = ($1, $2)
      and exists (select from ${live}.channel_invitations where (channel_id, user_id) = ($1, $2) and invited_by is null)`,
    values: [channelId, userId],
  });
  if (admission === undefined) return;
  const follow = { type: 'FollowUser', followeeId: channelId, again: true } as const;
  if (!admission.isMember && !(await send(userId, follow, `admission-${channelId}-${admission.place}`))) return;
  await send(channelId, { type: 'UseChannelInvitation', userId });
  await waitForLogTail(services);
}

/** A suspended user or channel would refuse the commands, so its admissions wait for the end of the suspension. */
const selectUnfinished = `select channel_id as "channelId", user_id as "userId", inviter_id as "inviterId", link_code as "linkCode"
  from ${live}.channel_admissions admission where (${isInactive('admission.user_id')} or ${isInactive('admission.channel_id')}) is not true`;

/** Admits a new member to the private channels of their invitation. */
export async function admitGuest(services: AdmissionServices, userId: UserId): Promise<void> {
  await waitForLogTail(services);
  const found = await services.database.query<Admission>({ text: `${selectUnfinished} and user_id = $1`, values: [userId] });
  await Promise.all(found.map((admission) => completeAdmission(services, admission)));
}

export async function completeAdmissionsTo(services: AdmissionServices, channelId: UserId, userIds: readonly string[]): Promise<void> {
  const text = `${selectUnfinished} and channel_id = $1 and user_id = any($2::uuid[])`;
  const found = await services.database.query<Admission>({ text, values: [channelId, userIds] });
  await Promise.all(found.map((admission) => completeAdmission(services, admission)));
}

const admissionsPerRound = 100;

/** `time` is in milliseconds since the epoch. */
export async function completeAdmissionsBefore(services: AdmissionServices, time: number): Promise<void> {
  const found = await services.database.query<Admission>({
    name: 'unfinished-channel-admissions',
    text: `${selectUnfinished} and began_at < $1 order by began_at limit ${admissionsPerRound}`,
    values: [time],
  });
  for (const admission of found) await completeAdmission(services, admission);
}
