import { defineEvent, isOneId } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';

export type UserFollowed = { readonly type: 'UserFollowed'; readonly followeeId: UserId };
export type UserUnfollowed = { readonly type: 'UserUnfollowed'; readonly followeeId: UserId };

export const followEvents = {
  UserFollowed: defineEvent<UserFollowed, [UserId]>({
    version: 1,
    generation: 1,
    personal: [],
    redaction: { placeholder: true },
    toFields: (event) => [event.followeeId],
    fits: isOneId,
    fromFields: ([followeeId]) => ({ type: 'UserFollowed', followeeId }),
  }),

  UserUnfollowed: defineEvent<UserUnfollowed, [UserId]>({
    version: 1,
    generation: 1,
    personal: [],
    redaction: { placeholder: true },
    toFields: (event) => [event.followeeId],
    fits: isOneId,
    fromFields: ([followeeId]) => ({ type: 'UserUnfollowed', followeeId }),
  }),
};
