import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import type { Payload } from '../../model/graphql/payload.ts';
import { parseMessageId } from './events.ts';
import type { MessageId } from './events.ts';
import { findMessage } from './queries/messages.ts';

export interface LikeMessageInput {
  readonly id: string;
  readonly commandId?: string | null;
}

/** Adds or removes the viewer's like of a message that the viewer may read. */
export async function setMessageLiked(
  liked: boolean,
  input: LikeMessageInput,
  context: Context,
): Promise<Payload & { readonly messageId?: MessageId }> {
  const [viewerId, messageId] = [viewerOf(context), parseMessageId(input.id)];
  await waitForLogTail(context.services);
  const message = messageId && (await findMessage(context.services, viewerId, messageId));
  if (!message) return refused('message-not-found', 'input', 'id');
  const result = await sendCommand(
    context,
    liked ? { type: 'LikeMessage', messageId, senderId: message.sender.id } : { type: 'UnlikeMessage', messageId },
    input.commandId,
  );
  return { ...payloadOf(result, 'id'), ...(result.accepted && { messageId }) };
}
