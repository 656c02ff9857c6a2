import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { ChannelActionLogged, Subject } from './events.ts';

/** The fields of `ProfileChanged` that a channel uses. */
export const profileParts = { NAME: 'name', DESCRIPTION: 'bio', PICTURE: 'avatar' } as const;
export const profileKinds = ['NAME', 'DESCRIPTION', 'PICTURE'] as const;

/** The values of a post that is removed, pinned or locked, or stops being so. */
export const switched = (isOn: boolean) => (isOn ? { before: 'OFF', after: 'ON' } : { before: 'ON', after: 'OFF' });

export const logAction = (by: UserId | null | undefined, action: Omit<ChannelActionLogged, 'type' | 'by'>): ChannelActionLogged => ({
  type: 'ChannelActionLogged',
  ...action,
  ...(by && { by }),
});

/**
 * The events that can change a subject without an entry in the log: a member leaves, or staff, a migration or a recovery decide something.
 * Joining is not among them, because it only uses what a manager has allowed.
 */
export const changeTypes = [
  'FollowerRemoved',
  'UserBlocked',
  'ChannelManagerAdded',
  'ChannelManagerRemoved',
  'ChannelOwnerChanged',
  'ProfileChanged',
] as const;

export type Change = Extract<DomainEvent, { readonly type: (typeof changeTypes)[number] }>;

export function subjectsOf(event: Change, channelId: UserId): Subject[] {
  if (event.type === 'ProfileChanged')
    return profileKinds.filter((kind) => event[profileParts[kind]] !== undefined).map((kind) => ({ kind, targetId: channelId }));
  if (event.type === 'FollowerRemoved') return event.withdrawn ? [] : [{ kind: 'ROLE', targetId: event.followerId }];
  return [{ kind: 'ROLE', targetId: event.type === 'UserBlocked' ? event.blockedId : event.userId }];
}
