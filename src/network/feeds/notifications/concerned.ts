import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import { isSilent } from '../../content/posts/details.ts';
import { isChannelId } from '../../model/values/channel.ts';
import { addresseesOf } from './recipients.ts';

/**
 * The users whose notifications an event in the stream of `user` may add to, hide, reveal or reorder. It may name too many, because only the
 * SQL decides what they see. For a new post, it leaves out those whom only the read model knows, as `needsReadModel` describes.
 *
 * An event needs a case only if it is frequent.
 */
export function usersConcernedBy(event: DomainEvent, user: UserId, namespace: string): readonly UserId[] | 'everyone' {
  const users = findUsers(event, user, namespace);
  // A channel stands for its members and managers.
  return users === undefined || isChannelId(user) || users.some(isChannelId) ? 'everyone' : users;
}

function findUsers(event: DomainEvent, user: UserId, namespace: string): readonly UserId[] | undefined {
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- a new event is safe without a case
  switch (event.type) {
    case 'PostCreated':
      // An import can add a post in the middle of a thread.
      if (isSilent(event)) return undefined;
      // Writing in a channel follows the thread.
      return [...addresseesOf(event, namespace), ...(event.details?.channel ? [user] : [])];
    case 'PostLiked':
    case 'PostUnliked':
    case 'PostReposted':
      return [event.authorId];
    case 'RepostUndone':
      return [event.authorId, user];
    case 'UserFollowed':
    case 'UserUnfollowed':
      return [event.followeeId, user];
    case 'FollowerAccepted':
    case 'FollowerRemoved':
      return [event.followerId, user];
    case 'UserBlocked':
    case 'UserUnblocked':
      return [event.blockedId, user];
    case 'UserMuted':
    case 'UserUnmuted':
    case 'MuteTimed':
    case 'WordMuted':
    case 'WordUnmuted':
    case 'FollowOptionChosen':
    case 'ThreadFollowed':
    case 'ThreadUnfollowed':
    case 'ThreadLeft':
    case 'ThreadRejoined':
      return [user];
    case 'CommandNoted':
    case 'ProfileChanged':
    case 'HandleClaimed':
    case 'HandleChanged':
    case 'SessionEnded':
    case 'PostBookmarked':
    case 'BookmarkRemoved':
    case 'PollVoted':
    case 'VoteReplaced':
    case 'LinkPreviewAttached':
    case 'MessageSent':
    case 'MessageLiked':
      return [];
    default:
      return undefined;
  }
}
