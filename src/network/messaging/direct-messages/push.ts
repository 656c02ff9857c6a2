import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { Translate } from '../../../i18n/catalogue.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { PushMessage } from '../../model/ports/push-notifier.ts';
import { shouldNotify } from './policy.ts';
import { findConversation } from './queries/conversations.ts';
import { findMessage } from './queries/messages.ts';

/** The Web Push notification for the message at `position`. Undefined if the recipient has read it, or is not notified of it. */
export async function buildDirectMessagePush(
  database: Queryable,
  recipient: UserId,
  position: Position,
  t: Translate,
): Promise<PushMessage | undefined> {
  const message = await findMessage({ database, logId: position.logId }, recipient, position);
  const conversation = message && (await findConversation(database, recipient, message.conversationId));
  if (!message || !conversation?.unread || !shouldNotify(conversation, message)) return undefined;
  // The text is omitted, because anyone can read a lock screen and a notification cannot be recalled.
  return {
    title: message.sender.name,
    body: message.change ? t('groups.updated') : t('messages.new'),
    path: `messages/${conversation.id}`,
    tag: conversation.id,
  };
}
