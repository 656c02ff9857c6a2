import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import type { Translate } from '../../../i18n/catalogue.ts';
import type { PushMessage } from '../../feeds/web-push/message.ts';
import { findConversation } from './queries/conversations.ts';
import { findMessage } from './queries/messages.ts';

/** Undefined unless a message stands at that position which should call for the recipient now. */
export async function pushOfMessage(
  database: Session,
  recipient: UserId,
  position: Position,
  t: Translate,
): Promise<PushMessage | undefined> {
  const message = await findMessage({ database, logId: position.logId }, recipient, position);
  const conversation = message && (await findConversation(database, recipient, message.conversationId));
  if (!conversation?.unread || conversation.isRequest || conversation.muted || !conversation.acceptedSenderIds.includes(message!.sender.id))
    return undefined;
  // Anybody can read a locked screen, and nothing can be deleted from it: so the text stays here.
  return { title: message!.sender.name, body: t('New message'), path: `messages/${conversation.id}`, tag: conversation.id };
}
