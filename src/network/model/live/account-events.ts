import type { UserId } from '../../../events/ids.ts';
import type { DomainEvent } from '../../../events/event-types.ts';

/** The target of a follow, block or mute, of its reversal, or of a choice to hide or show reposts. */
export function otherUserOf(event: DomainEvent): UserId | undefined {
  if (event.type === 'UserFollowed' || event.type === 'UserUnfollowed') return event.followeeId;
  if (event.type === 'FollowOptionChosen' && event.option === 'hideReposts') return event.followeeId;
  if (event.type === 'UserBlocked' || event.type === 'UserUnblocked') return event.blockedId;
  return event.type === 'UserMuted' || event.type === 'UserUnmuted' ? event.mutedId : undefined;
}

export function changesAccount({ type }: DomainEvent): boolean {
  return (
    type === 'AccountSuspended' ||
    type === 'AccountDeleted' ||
    type === 'AccountRestored' ||
    type === 'AccountLimited' ||
    type === 'AccountUnlimited'
  );
}

export function changesManagers(event: DomainEvent): event is Extract<DomainEvent, { type: `ChannelManager${'Added' | 'Removed'}` }> {
  return event.type === 'ChannelManagerAdded' || event.type === 'ChannelManagerRemoved';
}
