import { loadConversation } from '../../../network/messaging/direct-messages/service/conversations.ts';
import { getMessagePosition, loadNotifyingMessage, watchMessages } from '../../../network/messaging/direct-messages/service/read.ts';
import type { MessageChange } from '../../../network/messaging/direct-messages/watchers.ts';
import type { Context } from '../../../network/model/context.ts';
import { toConversation, toDirectNotification } from '../entities/direct.ts';
import { relay, type Listener } from './sources.ts';

/** Renders a change for an app, by the name of the streaming event. */
const payloads = {
  async conversation({ messageId, conversationId }: MessageChange, context: Context) {
    const conversation = messageId && conversationId && (await loadConversation(context, conversationId));
    return conversation && toConversation(conversation, context);
  },

  async notification({ messageId }: MessageChange, context: Context) {
    const message = messageId && (await loadNotifyingMessage(context, messageId));
    return message && toDirectNotification(message, context);
  },

  async delete({ deletedId }: MessageChange, context: Context) {
    const position = deletedId && (await getMessagePosition(context, deletedId));
    return position && context.services.numericIds.format(position);
  },
};

export async function relayMessages(listener: Listener, events: readonly (keyof typeof payloads)[]): Promise<void> {
  const stream = await watchMessages(listener.context);
  relay(listener, 'messageChanges', stream, (item, context) => {
    const { messageChanges } = item as typeof item & { readonly messageChanges: MessageChange };
    return Promise.all(events.map(async (event) => [event, await payloads[event](messageChanges, context)] as const));
  });
}
