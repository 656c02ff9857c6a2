import { accept, defineCommand } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';

// Accepted senders are not part of the actor state. A duplicate therefore appends an event too, which changes no row.
const acceptSender = defineCommand('AcceptNotificationSender', {
  format: 7,
  fields: { senderId: field.userId },
  fingerprint: ['senderId'],
  conflictKey: ({ senderId }) => senderId,
  decide: ({ senderId }) => accept({ type: 'NotificationSenderAccepted', senderId }),
});

export const notificationCommands = { initial: {}, rejections: [], commands: [acceptSender], handlers: {} } as const;
