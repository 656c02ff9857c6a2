import type { DomainEvent } from '../../../../events/event-types.ts';
import type { UserId } from '../../../../events/ids.ts';
import { notifiesOfRemoval, notifiesOfRestoration } from '../../../content/removals/events.ts';

/** The users for whom the event may add a row to `channelNotifications`. `owner` is the owner of the event's stream. */
export function recipientsInChannel(event: DomainEvent, owner: UserId): readonly UserId[] {
  // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- most events notify nobody
  switch (event.type) {
    case 'ChannelInvitationSent':
      return event.by ? [event.userId] : [];
    case 'ChannelInvitationAnswered':
      return event.senderId ? [event.senderId] : [];
    case 'ChannelRequestAnswered':
      return [event.userId];
    case 'ChannelManagerAdded':
      return event.notifies ? [event.userId] : [];
    case 'PostRemoved':
      return notifiesOfRemoval(event) ? [owner] : [];
    case 'PostRestored':
      return notifiesOfRestoration(event, owner) ? [owner] : [];
    case 'ChannelOwnerChanged':
      return event.by === event.userId ? [] : [event.userId];
    case 'ChannelLinkUsed':
      return event.admits && event.creatorId ? [event.creatorId] : [];
    case 'ChannelPostRemoved':
      return event.channelId ? [owner] : [];
    default:
      return [];
  }
}
