import { defineEvent, type DomainEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { isChannelId } from '../../model/values/channel.ts';

/** Both are off for a new follow. */
export const followOptionNames = ['notify', 'hideReposts'] as const;
export type FollowOption = (typeof followOptionNames)[number];
export type FollowOptions = Readonly<Record<FollowOption, boolean>>;

export const followOptionEvents = {
  /** Applies to a follow or a follow request, and lasts until that ends. */
  FollowOptionChosen: defineEvent('FollowOptionChosen', {
    generation: 5,
    fields: { followeeId: field.userId, option: field.oneOf(followOptionNames), on: field.boolean },
    affects: ['timelines'],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
};

export type FollowOptionChosen = EventOf<typeof followOptionEvents, 'FollowOptionChosen'>;

/** In a channel, a new membership or a new default can do so too. */
export function turnsOnNotifications(event: DomainEvent): boolean {
  if (event.type === 'UserFollowed') return isChannelId(event.followeeId);
  if (event.type === 'FollowerAccepted' || event.type === 'ChannelNotifyDefaultSet') return true;
  return event.type === 'FollowOptionChosen' && event.option === 'notify' && event.on;
}
