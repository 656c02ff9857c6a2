import type { UserId } from '../../../events/ids.ts';
import type { AnyEvent, History, Withdrawal } from '../../model/declarations/undo-rule.ts';
import { describedAs } from '../../model/declarations/withdrawal.ts';
import { rankOf, type RemovalAuthority } from '../removals/authority.ts';
import { isErasedPost } from './redaction.ts';
import { mentionedKeys, type PostDetails } from './details.ts';

/** A post of the copy that is not deleted permanently. */
interface Post {
  /** The event of its current version. */
  version: AnyEvent;
  removedBy?: RemovalAuthority | undefined;
}

export const keepDeletions: Withdrawal = { describe: describedAs('post deletion'), repeat };

/** For an edit, and the events that come with it. */
export const keepEdits: Withdrawal = { describe: ({ type }) => (type === 'PostEdited' ? { noun: 'post edit' } : undefined), repeat };

export const keepRemovals: Withdrawal = {
  outlastsImport: true,
  describe({ type, authority }) {
    const [byManager, byOthers] = type === 'PostRemoved' ? ['removal of posts', 'removed post'] : ['restoration of posts', 'restored post'];
    return type === 'PostDeleted' ? undefined : { noun: authority === 'MANAGER' ? byManager : byOthers };
  },
  imposedBy: ({ authority, channelId }) => (authority === 'MANAGER' ? (channelId as UserId) : undefined),
  repeat,
};

/** An event may find its post in another state than it did originally, because an earlier one was undone with a migration or an objection. */
function repeat({ kept, hasAccount }: History): (event: AnyEvent) => AnyEvent[] {
  const posts = new Map<unknown, Post>();
  for (const event of kept) apply(posts, event);
  return (event) => {
    const post = posts.get(event['postId']);
    const { by, ...anonymous } = event;
    const events = post ? adapt(by === undefined || hasAccount(by as UserId) ? event : anonymous, post) : [];
    for (const each of events) apply(posts, each);
    return events;
  };
}

function adapt(event: AnyEvent, { version, removedBy }: Post): AnyEvent[] {
  const { type, postId } = event;
  const content = version as AnyEvent & { readonly text: string; readonly details?: PostDetails };
  if (type === 'PostDeleted' || type === 'PostPurged') return [{ ...event, type: removedBy ? 'PostPurged' : 'PostDeleted' }];
  if (type === 'PostRestored') return removedBy ? [event] : [];
  if (type === 'PostRemoved') {
    if (removedBy) return event['decisionId'] || rankOf(event['authority'] as RemovalAuthority) > rankOf(removedBy) ? [event] : [];
    return isErasedPost(content) ? [] : [event, { type: 'PostDeleted', postId, byOperator: true, restorable: true }];
  }
  if (removedBy) return [];
  const number = Number(version['number'] ?? 0) + 1;
  return [type !== 'PostEdited' || event['number'] === number ? event : { ...event, number, formerHandles: mentionedKeys(content) }];
}

function apply(posts: Map<unknown, Post>, event: AnyEvent): void {
  const { type, postId } = event;
  if (type === 'PostCreated') posts.set(postId, { version: event });
  const post = posts.get(postId);
  if (post === undefined) return;
  if (type === 'PostEdited') post.version = event;
  if (type === 'PostRemoved') post.removedBy = event['authority'] as RemovalAuthority;
  if (type === 'PostRestored') post.removedBy = undefined;
  if (type === 'PostPurged' || (type === 'PostDeleted' && !event['restorable'])) posts.delete(postId);
}
