import type { Command } from '../../../../actors/decider.ts';
import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { readEventAt } from '../../../model/read-event.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { findChannelEntry, findChannels, findDeletedPins } from '../../channels/queries.ts';
import { findIneligibleManagers, findMemberships, isMember, roleSql, type ChannelRole } from '../../channels/role-queries.ts';
import type { NotifyDefault } from '../../notify-defaults/events.ts';
import type { SubjectKind } from '../events.ts';
import { findFormerProfile } from './former-profile.ts';
import { isOutside, type Outcome, type Step } from './plan.ts';
import type { Revert } from './queries.ts';

/** A step's command and the actor that receives it, or the reason why there is none. */
export type Prepared = { readonly to: UserId; readonly command: Command } | Outcome;

type Target = Pick<Revert, 'id' | 'channelId'>;

/** Returns one result per step. */
export async function prepareSteps(
  services: NetworkServices,
  revert: Target,
  kind: SubjectKind,
  steps: readonly Step[],
): Promise<Prepared[]> {
  switch (kind) {
    case 'ROLE':
      return prepareRoles(services, revert, steps);
    case 'POST':
      return Promise.all(steps.map((step) => preparePost(services, revert, step)));
    case 'LOCK':
      return steps.map(({ targetId, first, undoes }) => ({
        to: revert.channelId,
        command: { type: 'RevertThreadLock', revertId: revert.id, undoes, threadId: targetId as PostId, locked: first.before === 'ON' },
      }));
    case 'PIN':
      return Promise.all(steps.map((step) => preparePin(services, revert, step)));
    default:
      return Promise.all(steps.map((step) => prepareUpdate(services, revert, kind, step)));
  }
}

async function prepareRoles({ database }: NetworkServices, { id: revertId, channelId }: Target, steps: readonly Step[]) {
  const ineligible = await findIneligibleManagers(database, channelId);
  const found = await database.query<{ current: ChannelRole; isOpen: boolean }>({
    text: `select ${roleSql('wanted.id')} as current, access = 'OPEN' as "isOpen"
      from ${live}.channels, unnest($2::uuid[]) with ordinality wanted (id, number) where channels.id = $1 order by number`,
    values: [channelId, steps.map(({ targetId }) => targetId)],
  });
  return steps.map(({ targetId, first, last, undoes }, index): Prepared => {
    const { current, isOpen } = found[index]!;
    const former = first.before as ChannelRole;
    // Only the user can ask to join, and an invitation would notify them.
    const isOutsider = isOutside(former);
    if (isOutsider && last.after === 'NONE') return isMember(current) ? 'UNCHANGED' : 'UNAVAILABLE';
    // Whoever has joined an open channel did not need the manager for that.
    const role = isOutsider ? (isOpen && isMember(current) ? 'MEMBER' : 'NONE') : former;
    // An invitation that has lapsed with its sender's suspension would return, so NONE is always sent.
    if (role === current && role !== 'NONE') return 'UNCHANGED';
    const change = { userId: targetId as UserId, role, isMember: isMember(current) } as const;
    return { to: channelId, command: { type: 'RevertChannelRole', revertId, undoes, ineligible, ...change } };
  });
}

/** It has only a manager's authority, even for a server key, so that it cannot undo a higher removal that overtakes it. */
async function preparePost(services: NetworkServices, { channelId }: Target, { targetId, last, previous }: Step): Promise<Prepared> {
  const to = last.userId!;
  const fields = { postId: targetId as PostId, authority: 'MANAGER', channelId, byOperator: true } as const;
  if (last.after === 'ON')
    return last.at! + limits.removalUndoMs > services.clock.now() ? { to, command: { type: 'RestorePost', ...fields } } : 'UNAVAILABLE';
  const removal = previous && (await readEventAt(services, previous.place));
  const reason = removal?.type === 'PostRemoved' && removal.reason;
  return { to, command: { type: 'RemovePost', ...fields, ...(reason && { reason }) } };
}

async function preparePin({ database }: NetworkServices, { id: revertId, channelId }: Target, step: Step): Promise<Prepared> {
  const [postId, pinned] = [step.targetId as PostId, step.first.before === 'ON'];
  if (pinned && (await findChannelEntry(database, postId))?.isDeleted !== false) return 'UNAVAILABLE';
  const deleted = pinned ? await findDeletedPins(database, channelId) : [];
  return { to: channelId, command: { type: 'RevertChannelPin', revertId, undoes: step.undoes, postId, pinned, deleted } };
}

async function prepareUpdate(
  services: NetworkServices,
  { id: revertId, channelId }: Target,
  kind: Exclude<SubjectKind, 'ROLE' | 'POST' | 'PIN' | 'LOCK'>,
  { first, previous, undoes }: Step,
): Promise<Prepared> {
  const command = { type: 'RevertChannelUpdate', revertId, undoes, kind } as const;
  if (kind === 'ACCESS' || kind === 'POSTING') {
    const rule = kind === 'ACCESS' ? 'access' : 'posting';
    const channel = (await findChannels(services.database, [channelId])).get(channelId)!;
    return channel[rule] === first.before ? 'UNCHANGED' : { to: channelId, command: { ...command, profile: {}, [rule]: first.before } };
  }
  if (kind === 'NOTIFY_DEFAULT') {
    const [channel] = await findMemberships(services.database, null, [channelId]);
    const notifyDefault = first.before as NotifyDefault;
    return channel!.notifyDefault === notifyDefault ? 'UNCHANGED' : { to: channelId, command: { ...command, profile: {}, notifyDefault } };
  }
  const profile = await findFormerProfile(services, kind, previous?.place);
  return profile ? { to: channelId, command: { ...command, profile } } : 'UNAVAILABLE';
}
