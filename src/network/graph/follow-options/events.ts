import { defineEvent, isId, type DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';

/** Both are off for a new follow. */
export const followOptionNames = ['notify', 'hideReposts'] as const;
export type FollowOption = (typeof followOptionNames)[number];
export type FollowOptions = Readonly<Record<FollowOption, boolean>>;

/** Applies to a follow or a follow request, and lasts until that ends. */
export type FollowOptionChosen = {
  readonly type: 'FollowOptionChosen';
  readonly followeeId: UserId;
  readonly option: FollowOption;
  readonly on: boolean;
};

export const followOptionEvents = {
  FollowOptionChosen: defineEvent<FollowOptionChosen, [UserId, FollowOption, boolean]>({
    version: 1,
    generation: 5,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ followeeId, option, on }) => [followeeId, option, on],
    fits: ([followeeId, option, on, ...rest]) =>
      isId(followeeId) && followOptionNames.includes(option as FollowOption) && typeof on === 'boolean' && rest.length === 0,
    fromFields: ([followeeId, option, on]) => ({ type: 'FollowOptionChosen', followeeId, option, on }),
  }),
};

export function turnsOnNotifications(event: DomainEvent): boolean {
  return event.type === 'FollowOptionChosen' && event.option === 'notify' && event.on;
}
