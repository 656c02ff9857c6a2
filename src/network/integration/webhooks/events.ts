import { defineEvent } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import type { StreamName } from '../../../events/ids.ts';

export const webhookStream = 'webhook' as StreamName;

export const webhookEvents = {
  /** If the database is lost, delivery resumes after the feed cursor in the latest of these events. */
  WebhookCheckpointed: defineEvent('WebhookCheckpointed', {
    generation: 5,
    fields: { cursor: field.nonEmptyText },
    affects: [],
    ifUndone: 'harmless',
  }),
};
