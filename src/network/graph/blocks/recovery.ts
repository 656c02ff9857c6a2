import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import { findStricter, switchedBy, type AnyEvent, type Restriction } from '../../model/declarations/undo-rule.ts';
import { followsEndedBy, isShutOut } from '../follows/ended.ts';

const otherOf = (event: AnyEvent) => (event['blockedId'] ?? event['followerId'] ?? event['mutedId']) as UserId;

const block = { ...switchedBy('UserBlocked', 'UserUnblocked'), per: 'blockedId' };

/** Blocks and removed followers, which in a channel are bans, removals, departures and withdrawn invitations. */
export const keepShutOut: Restriction = {
  describe(event, isChannel) {
    const [ofAccount, ofChannel] = event.type === 'UserBlocked' ? ['block', 'ban'] : ['removed follower', 'removal'];
    return { noun: isChannel ? ofChannel : ofAccount, userId: otherOf(event) };
  },
  carryOver(undone, kept, others) {
    const blocks = findStricter(block, undone, kept);
    const blocked = new Set(blocks.map(otherOf));
    const removed = new Set<UserId>();
    for (const event of undone) {
      if (event.type === 'FollowerAccepted') removed.delete(otherOf(event));
      // A block that is carried over needs no removal, but one that was lifted again does.
      for (const { otherId, cause } of followsEndedBy(event as DomainEvent).filter(isShutOut))
        if (cause === 'removal' || !blocked.has(otherId)) removed.add(otherId);
    }
    const removals = [...removed].map((followerId) => ({ type: 'FollowerRemoved', followerId }));
    return [...removals, ...blocks].filter((event) => others.hasAccount(otherOf(event)));
  },
};

const mute = {
  types: ['UserMuted', 'MuteTimed', 'UserUnmuted'],
  per: 'mutedId',
  strictness: (event: AnyEvent | undefined) => (event?.type === 'UserMuted' ? Infinity : Number(event?.['until'] ?? 0)),
};

export const keepMutes: Restriction = {
  describe: ({ type }) => (type === 'UserMuted' ? { noun: 'mute' } : undefined),
  // Temporary mutes come first, so that no commit ends between the two events of one.
  eventsPerCommit: 2,
  carryOver: (undone, kept, others) =>
    findStricter(mute, undone, kept)
      .filter((event) => others.hasAccount(otherOf(event)))
      .toSorted((a, b) => a.type.localeCompare(b.type, 'en'))
      .flatMap((event) => (event.type === 'MuteTimed' ? [{ type: 'UserMuted', mutedId: otherOf(event) }, event] : [event])),
};
