import { defineIdEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';

/** The sender's notifications, including past ones, no longer count as coming from a stranger. */
type NotificationSenderAccepted = { readonly type: 'NotificationSenderAccepted'; readonly senderId: UserId };

export const notificationEvents = {
  NotificationSenderAccepted: defineIdEvent<NotificationSenderAccepted>('NotificationSenderAccepted', 'senderId', 5, { placeholder: true }),
};
