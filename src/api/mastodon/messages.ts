import type { MessageRow } from '../../network/messaging/direct-messages/queries/messages.ts';
import { loadMessage, loadNotifyingMessage, pageInbox } from '../../network/messaging/direct-messages/service/read.ts';
import type { Context } from '../../network/model/context.ts';
import { fromPages, type Reader } from './readers.ts';

export async function findMessageByNumericId(numericId: string, context: Context): Promise<MessageRow | undefined> {
  const position = context.services.numericIds.parse(numericId);
  return position && context.viewerId ? loadMessage(context, position) : undefined;
}

/** Apps are notified of a message as a mention. */
export function notifyingMessages(context: Context): Reader<MessageRow> {
  return fromPages((range) => pageInbox(context, 'notifying', range));
}

/** Finds a message only if it is among the viewer's notifications. */
export async function findNotifyingMessage(numericId: string, context: Context): Promise<MessageRow | undefined> {
  const position = context.services.numericIds.parse(numericId);
  return position && loadNotifyingMessage(context, position);
}
