import { findStricter, switchedBy, type Restriction } from '../../model/declarations/undo-rule.ts';

const suspension = switchedBy('AccountSuspended', 'AccountRestored');

/** A channel stays suspended or deleted. An account does not, because the operator can close it again, and its owner may want it back. */
export const keepChannelClosed: Restriction = {
  describe: ({ type }) => (type === 'ChannelModerated' ? undefined : { noun: type === 'AccountDeleted' ? 'deletion' : 'suspension' }),
  carryOver(undone, kept) {
    if (undone.at(-1)!.type === 'AccountDeleted') return undone.slice(-1);
    // The event before a suspension names the moderator.
    return findStricter(suspension, undone, kept).length > 0 ? undone.slice(-2) : [];
  },
};
