import type { Command } from '../../actors/decider.ts';
import type { RecordedCommit } from '../../events/event-log.ts';
import type { DomainEvent } from '../../events/event-types.ts';
import type { UserId } from '../../events/ids.ts';
import { toPattern } from '../../network/graph/filters/patterns.ts';
import { toTagKey } from '../../network/graph/followed-tags/events.ts';
import { followsEndedBy, type EndedFollow } from '../../network/graph/follows/ended.ts';
import { profileParts } from '../../network/identity/accounts/events.ts';
import { messageTime } from '../../network/messaging/direct-messages/events.ts';
import { idTimestamp, type PostId } from '../../network/model/values/post-id.ts';
import { isImportCommandId } from '../authors.ts';

// An export of this very site contains what its owner did through the API, under no import's command id. So a command and the events that
// take it back are matched by their subject, such as "follow ID".

/** Returns what a command of an import would create, or undefined if other rules decide about it. */
export function subjectOf(command: Command): string | undefined {
  switch (command.type) {
    case 'FollowUser':
      return `follow ${command.followeeId}`;
    case 'SetFollowOptions':
      return `options ${command.followeeId}`;
    case 'AcceptFollower':
      return `follower ${command.followerId}`;
    case 'BlockUser':
      return `block ${command.otherId}`;
    case 'MuteUser':
      return `mute ${command.otherId}`;
    case 'LikePost':
      return `like ${command.postId}`;
    case 'Repost':
      return `repost ${command.postId}`;
    case 'PinPost':
      return `pin ${command.postId}`;
    case 'FollowTag':
      return `tag ${toTagKey(command.tag)}`;
    case 'MuteWord':
      return `word ${toPattern(command.word)}`;
    case 'CreateFilter':
      return `filter ${command.filter.id}`;
    case 'CreateList':
      return `list ${command.title}`;
    case 'AddToList':
      return `member ${command.listId} ${command.memberId}`;
    case 'UpdateProfile':
    case 'ChangeFaces':
      return profileParts.some((part) => part in command) || 'faces' in command || 'bot' in command ? 'profile' : undefined;
    case 'SendMessage':
      // An export has no message ids, but it has the time in milliseconds.
      return `message ${idTimestamp(command.messageId as string as PostId)}`;
    default:
      return undefined;
  }
}

function subjectsOfEndedFollow({ otherId, direction, cause }: EndedFollow): string[] {
  // A block that is still in force keeps a follow from taking effect.
  if (cause === 'block') return [];
  return direction === 'incoming' ? [`follower ${otherId}`] : [`follow ${otherId}`, `options ${otherId}`];
}

/** Collects from a user's stream the subjects that an import must leave as they are. */
export class UndoneSubjects {
  readonly subjects = new Set<string>();
  readonly #listTitles = new Map<string, string>();
  readonly #muteEnds = new Map<UserId, number>();

  apply({ events, time, metadata }: RecordedCommit): void {
    const isImported = metadata !== undefined && isImportCommandId(metadata.commandId);
    for (const event of events) {
      if (!isImported)
        for (const subject of [...followsEndedBy(event).flatMap(subjectsOfEndedFollow), ...this.#settledBy(event, time)])
          this.subjects.add(subject);
      if (event.type === 'ListCreated' || event.type === 'ListRenamed') this.#listTitles.set(event.listId, event.title);
      else if (event.type === 'UserMuted') this.#muteEnds.delete(event.mutedId);
      else if (event.type === 'MuteTimed') this.#muteEnds.set(event.mutedId, event.until);
      // The message is either still here or deleted.
      else if (event.type === 'MessageSent') this.subjects.add(`message ${messageTime(event.messageId, time)}`);
    }
  }

  #settledBy(event: DomainEvent, time: number): string[] {
    switch (event.type) {
      case 'FollowOptionChosen':
        return [`options ${event.followeeId}`];
      case 'UserUnblocked':
        return [`block ${event.blockedId}`];
      case 'UserUnmuted':
        // A mute that has expired was not taken back.
        return time >= (this.#muteEnds.get(event.mutedId) ?? Infinity) ? [] : [`mute ${event.mutedId}`];
      case 'PostUnliked':
        return [`like ${event.postId}`];
      case 'RepostUndone':
        return [`repost ${event.postId}`];
      case 'PostUnpinned':
        return [`pin ${event.postId}`];
      case 'TagUnfollowed':
        return [`tag ${toTagKey(event.tag)}`];
      case 'WordUnmuted':
        return [`word ${toPattern(event.word)}`];
      case 'FilterDeleted':
        return [`filter ${event.filterId}`];
      case 'ListRenamed':
      case 'ListDeleted':
        return [`list ${this.#listTitles.get(event.listId)}`];
      case 'ListMemberRemoved':
        return [`member ${event.listId} ${event.memberId}`];
      case 'ProfileChanged':
        // An import fills only a blank profile. One that is blank after a change was cleared, by its owner or by a moderator.
        return profileParts.some((part) => part in event) ? ['profile'] : [];
      default:
        return [];
    }
  }
}
