import { accept, parseString, type ActorState, type CommandDefinition } from '../../../actors/decider.ts';
import { parseUserId, type UserId } from '../../../events/ids.ts';

type AcceptNotificationSender = { readonly type: 'AcceptNotificationSender'; readonly senderId: UserId };

// Accepted senders are not part of the actor state. A duplicate therefore appends an event too, which changes no row.
const acceptSender: CommandDefinition<AcceptNotificationSender, ActorState, never> = {
  type: 'AcceptNotificationSender',
  format: 7,
  parse(body) {
    const senderId = parseString(body['senderId'], parseUserId);
    return senderId && { type: 'AcceptNotificationSender', senderId };
  },
  fingerprintFields: ({ senderId }) => [senderId],
  conflictKey: ({ senderId }) => senderId,
  decide: ({ senderId }) => accept({ type: 'NotificationSenderAccepted', senderId }),
};

export const notificationCommands = { initial: {}, rejections: [], commands: [acceptSender], handlers: {} } as const;
