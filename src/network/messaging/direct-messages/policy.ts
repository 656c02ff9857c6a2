import type { UserId } from '../../../events/ids.ts';
import type { ConversationRow } from './queries/conversations.ts';

/** A block prevents a new conversation. A later block does not silence a group: the two users only miss each other's messages. */
export function canWrite({ hasBegun, reachable, otherIds }: ConversationRow): boolean {
  return hasBegun ? reachable.length > 0 : reachable.length === otherIds.length;
}

/** Whether another member's messages cause notifications. `inbox/rows-sql.ts` has the same rule in SQL. */
export function shouldNotify({ acceptedSenderIds, isRequest, muted }: ConversationRow, senderId: UserId): boolean {
  return acceptedSenderIds.includes(senderId) && !isRequest && !muted;
}
