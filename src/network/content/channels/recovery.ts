import type { UserId } from '../../../events/ids.ts';
import { channelAccesses, channelPostings } from '../../model/values/channel.ts';
import { findStricter, type AnyEvent, type Restriction } from '../../model/declarations/undo-rule.ts';

const management = {
  types: ['ChannelManagerAdded', 'ChannelManagerRemoved'],
  per: 'userId',
  strictness: (event: AnyEvent | undefined) => Number(event?.type !== 'ChannelManagerAdded'),
};

/** A former owner does not get the channel back either, provided that the new one is a manager in the copy. */
export const keepDemotions: Restriction = {
  describe: (event) =>
    event.type === 'ChannelOwnerChanged' ? { noun: 'ownership transfer' } : { noun: 'demotion', userId: event['userId'] as UserId },
  carryOver(undone, kept) {
    const demotions = findStricter(management, undone, kept);
    const changes = [...kept, ...demotions].filter(({ type }) => management.types.includes(type));
    const isManager = (userId: unknown) => changes.findLast((event) => event['userId'] === userId)?.type === 'ChannelManagerAdded';
    const transfer = undone.findLast(({ type, userId }) => type === 'ChannelOwnerChanged' && isManager(userId));
    return transfer ? [...demotions, transfer] : demotions;
  },
};

export const keepStricterRules: Restriction = {
  describe: () => ({ noun: 'stricter rule' }),
  carryOver(undone, kept) {
    const before = kept.findLast(({ type }) => type === 'ChannelCreated' || type === 'ChannelRulesChanged')!;
    // Both lists end with their strictest value.
    const stricter = (rule: string, values: readonly string[]) =>
      values.findLast((value) => value === before[rule] || value === undone.at(-1)![rule]);
    const [access, posting] = [stricter('access', channelAccesses), stricter('posting', channelPostings)];
    return access === before['access'] && posting === before['posting'] ? [] : [{ type: 'ChannelRulesChanged', access, posting }];
  },
};
