import type { UserId } from '../../../events/ids.ts';
import type { AnyEvent, Restriction } from '../../model/declarations/undo-rule.ts';
import { rankOf, type RemovalAuthority } from './authority.ts';

/**
 * An operator cannot repeat what a channel's managers removed, and keeping a removal loses nothing, because the post can still be
 * restored.
 */
export const keepRemovals: Restriction = {
  describe: ({ type, authority }) =>
    type === 'PostRemoved' ? { noun: authority === 'MANAGER' ? 'removal of posts' : 'removed post' } : undefined,
  imposedBy: ({ authority, channelId }) => (authority === 'MANAGER' ? (channelId as UserId) : undefined),
  carryOver(undone, kept, { hasAccount }) {
    const posts = listPosts(kept);
    const latest = new Map(undone.map((event) => [event['postId'], event]));
    // The recovery undoes the staff's decision, so the removal cannot refer to it.
    return [...latest.values()].flatMap(({ by, decisionId: _decisionId, ...event }) => {
      const { type, postId } = event;
      const state = posts.get(postId);
      if (type !== 'PostRemoved' || state === undefined) return [];
      const removal = { ...event, ...(by !== undefined && hasAccount(by as UserId) && { by }) };
      if (state === 'live') return [removal, { type: 'PostDeleted', postId, byOperator: true, restorable: true }];
      return rankOf(event['authority'] as RemovalAuthority) > rankOf(state) ? [removal] : [];
    });
  },
};

/** Maps each post that is not deleted permanently to the authority that removed it, if any. */
function listPosts(events: readonly AnyEvent[]): Map<unknown, RemovalAuthority | 'live'> {
  const posts = new Map<unknown, RemovalAuthority | 'live'>();
  for (const { type, postId, authority, restorable } of events) {
    if (type === 'PostCreated' || type === 'PostRestored') posts.set(postId, 'live');
    if (type === 'PostRemoved') posts.set(postId, authority as RemovalAuthority);
    if (type === 'PostPurged' || (type === 'PostDeleted' && !restorable)) posts.delete(postId);
  }
  return posts;
}
