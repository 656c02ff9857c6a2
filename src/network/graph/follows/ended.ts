import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';

/** A follow or a membership that does not exist after an event. It need not have existed before. */
export interface EndedFollow {
  /** The user or channel at the other end from the owner of the event's stream. */
  readonly otherId: UserId;
  /** `incoming` if the other one is the follower. */
  readonly direction: 'incoming' | 'outgoing';
  /** `unblock` ends the follows that were recorded during the block. */
  readonly cause: 'unfollow' | 'removal' | 'block' | 'unblock';
}

export function followsEndedBy(event: DomainEvent): EndedFollow[] {
  switch (event.type) {
    case 'UserUnfollowed':
      return [{ otherId: event.followeeId, direction: 'outgoing', cause: 'unfollow' }];
    case 'FollowerRemoved':
      return [{ otherId: event.followerId, direction: 'incoming', cause: 'removal' }];
    case 'UserBlocked':
      return inBothDirections(event.blockedId, 'block');
    case 'UserUnblocked':
      return inBothDirections(event.blockedId, 'unblock');
    default:
      return [];
  }
}

/** The stream's owner has taken the other user's access away. */
export const isShutOut = ({ direction, cause }: EndedFollow): boolean => direction === 'incoming' && cause !== 'unblock';

export function toFollow(owner: UserId, { otherId, direction }: EndedFollow): { follower: UserId; followee: UserId } {
  return direction === 'incoming' ? { follower: otherId, followee: owner } : { follower: owner, followee: otherId };
}

function inBothDirections(otherId: UserId, cause: EndedFollow['cause']): EndedFollow[] {
  return (['outgoing', 'incoming'] as const).map((direction) => ({ otherId, direction, cause }));
}
