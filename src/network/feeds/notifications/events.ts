import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';

export const notificationEvents = {
  /** The sender's notifications, including past ones, no longer count as coming from a stranger. */
  NotificationSenderAccepted: defineEvent('NotificationSenderAccepted', {
    generation: 5,
    fields: { senderId: field.userId },
    affects: ['subscriptions'],
    ifUndone: 'harmless',
    redaction: { placeholder: true },
  }),
};
