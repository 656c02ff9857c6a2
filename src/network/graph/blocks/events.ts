import { defineEvent, defineIdEvent, isId } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';

/** A block also removes follows in both directions, and prevents new ones while it lasts. */
export type UserBlocked = { readonly type: 'UserBlocked'; readonly blockedId: UserId };
export type UserUnblocked = { readonly type: 'UserUnblocked'; readonly blockedId: UserId };
export type UserMuted = { readonly type: 'UserMuted'; readonly mutedId: UserId };
export type UserUnmuted = { readonly type: 'UserUnmuted'; readonly mutedId: UserId };
/**
 * Follows `UserMuted` in the same commit. `until` is in milliseconds since the epoch. The mute only ends when `UserUnmuted` is recorded.
 */
export type MuteTimed = { readonly type: 'MuteTimed'; readonly mutedId: UserId; readonly until: number };

export const blockEvents = {
  // Blocks get no placeholder, because they explain the other user's follows and messages.
  UserBlocked: defineIdEvent<UserBlocked>('UserBlocked', 'blockedId', 2),
  UserUnblocked: defineIdEvent<UserUnblocked>('UserUnblocked', 'blockedId', 2),
  UserMuted: defineIdEvent<UserMuted>('UserMuted', 'mutedId', 2, { placeholder: true }),
  UserUnmuted: defineIdEvent<UserUnmuted>('UserUnmuted', 'mutedId', 2, { placeholder: true }),
  MuteTimed: defineEvent<MuteTimed, [UserId, number]>({
    version: 1,
    generation: 4,
    personal: [],
    redaction: { placeholder: true },
    toFields: ({ mutedId, until }) => [mutedId, until],
    fits: ([mutedId, until, ...rest]) => isId(mutedId) && Number.isSafeInteger(until) && rest.length === 0,
    fromFields: ([mutedId, until]) => ({ type: 'MuteTimed', mutedId, until }),
  }),
};
