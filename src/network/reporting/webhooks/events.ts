import { defineIdEvent } from '../../../events/event-types.ts';
import type { StreamName } from '../../../events/ids.ts';

export const webhookStream = 'webhook' as StreamName;

/** If the database is lost, delivery resumes after the feed cursor in the latest of these events. */
export type WebhookCheckpointed = { readonly type: 'WebhookCheckpointed'; readonly cursor: string };

export const webhookEvents = {
  WebhookCheckpointed: defineIdEvent<WebhookCheckpointed>('WebhookCheckpointed', 'cursor', 5),
};
