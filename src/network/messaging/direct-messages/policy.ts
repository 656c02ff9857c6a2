import type { SendMessage } from './commands.ts';
import type { ConversationRow } from './queries/conversations.ts';
import type { MessageRow } from './queries/messages.ts';
import { isQuietChange } from '../groups/change.ts';

/** A block prevents a new conversation. A later block does not silence a group: the two users only miss each other's messages. */
export function canWrite({ hasBegun, reachable, otherIds }: ConversationRow): boolean {
  return hasBegun ? reachable.length > 0 : reachable.length === otherIds.length;
}

/** Whether another member's message causes a notification. `inbox/rows-sql.ts` has the same rule in SQL. */
export function shouldNotify({ acceptedSenderIds, isRequest, muted }: ConversationRow, { sender, change }: MessageRow): boolean {
  return acceptedSenderIds.includes(sender.id) && !isRequest && !muted && !isQuietChange(change);
}

/** Who has written back, which determines the rate limits of a message. */
export function contactStatusOf({
  otherIds,
  reachable,
  acceptedSenderIds,
}: ConversationRow): Pick<SendMessage, 'standing' | 'silentRecipients'> {
  return {
    standing: otherIds.some((user) => acceptedSenderIds.includes(user)) ? 'answered' : 'unanswered',
    silentRecipients: reachable.filter((user) => !acceptedSenderIds.includes(user)),
  };
}
