import { defineEvent, type EventOf } from '../../../events/event-types.ts';
import { field } from '../../../events/fields.ts';
import { removedRows } from '../../model/declarations/loss-rule.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { parseRecordId, type RecordId } from './keys.ts';
import { withAddedField } from '../../../events/added-field.ts';
import { repeatEnding } from '../../model/declarations/withdrawal.ts';

const contentKey = ({ recordId }: { readonly recordId: RecordId }) => `record ${recordId}`;

export const recordEvents = {
  /** A record is a product's own kind of fact about a user, such as kudos. It never changes after it is created. */
  RecordCreated: withAddedField(
    [5, 6, 7],
    defineEvent('RecordCreated', {
      version: 4,
      generation: 8,
      fields: {
        recordId: field.id(parseRecordId),
        collection: field.nonEmptyText,
        key: field.text.personal(),
        postId: field.id(parsePostId).optional(),
        data: field.text.optional().personal(),
        /** `subject` is a hash of the collection and key. It is not erased with the key, so that a replay still notifies only once. */
        notifies: field.record({ userId: field.userId, subject: field.nonEmptyText }).optional(),
        /** When a migrated record was created in the product. */
        originalTime: field.integer.optional(),
        channelId: field.userId.optional(),
      },
      affects: ['subscriptions'],
      ifUndone: 'harmless',
      redaction: {
        rules: [
          {
            fields: ['key', 'data'],
            until: contentKey,
            repair: ({ data, notifies: _notifies, originalTime: _time, channelId: _channelId, ...record }) =>
              record.key === '' && data === undefined && { ...record, type: 'RecordDeleted' },
            redact: ({ data: _data, ...record }) => ({ ...record, key: '' }),
          },
        ],
        placeholder: true,
      },
    }),
  ),

  RecordDeleted: defineEvent('RecordDeleted', {
    generation: 5,
    fields: { recordId: field.id(parseRecordId), collection: field.nonEmptyText, key: field.text.personal() },
    affects: ['subscriptions'],
    ifUndone: repeatEnding('record deletion', 'RecordCreated', 'recordId'),
    ifLost: { recreate: [removedRows('records', 'user_id as owner, id as "recordId", collection, key')] },
    redaction: { ends: contentKey, rules: [{ fields: ['key'], until: contentKey, endsItself: true }], placeholder: true },
  }),
};

export type RecordCreated = EventOf<typeof recordEvents, 'RecordCreated'>;
