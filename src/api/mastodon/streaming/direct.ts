import type { Context } from '../../../network/model/context.ts';
import { live } from '../../../network/model/live-schema.ts';
import { messages } from '../../../network/messaging/direct-messages/resolvers.ts';
import type { MessageId } from '../../../network/messaging/direct-messages/events.ts';
import type { MessageChange } from '../../../network/messaging/direct-messages/watchers.ts';
import { conversationOf, directNotificationOf } from '../entities/direct.ts';
import { numberOfPlace } from '../ids.ts';
import { relay } from './sources.ts';
import type { Listener } from './sources.ts';

/** What a change of messages is to an app, by the name of the event. */
const payloads = {
  async conversation(change: MessageChange, context: Context) {
    const conversation = change.messageId && (await messages.MessageChange.conversation(change, null, context));
    return conversation && conversationOf(conversation, context);
  },

  /** Of those that `notifyingMessages` lists. */
  async notification(change: MessageChange, context: Context) {
    const message = await messages.MessageChange.message(change, null, context);
    if (!message || message.sender.id === context.viewerId) return undefined;
    const conversation = await messages.MessageChange.conversation(change, null, context);
    const notifies = conversation?.acceptedSenderIds.includes(message.sender.id) && !conversation.isRequest && !conversation.muted;
    return notifies ? directNotificationOf(message, context) : undefined;
  },

  delete: async ({ deletedId }: MessageChange, context: Context) => deletedId && numberOfDeleted(deletedId, context),
};

export async function relayMessages(listener: Listener, events: readonly (keyof typeof payloads)[]): Promise<void> {
  const stream = await messages.Subscription.messageChanges(null, null, listener.context);
  relay(listener, 'messageChanges', stream, (item, context) => {
    const { messageChanges } = item as typeof item & { readonly messageChanges: MessageChange };
    return Promise.all(events.map(async (event) => [event, await payloads[event](messageChanges, context)] as const));
  });
}

async function numberOfDeleted(id: MessageId, context: Context): Promise<string | undefined> {
  const text = `select place from ${live}.sent_messages where id = $1`;
  const [sent] = await context.services.database.query<{ place: string }>({ text, values: [id] });
  return sent && numberOfPlace(sent.place, context);
}
