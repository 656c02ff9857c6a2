import { toIsoTime } from '../../../platform/iso-time.ts';
import { decodeData } from '../../model/values/data.ts';
import { publicEvent } from '../../model/declarations/public-event.ts';
import { channelIdField } from '../reactions/channel.ts';

const keyFields = {
  recordId: ['string', 'The id of the record. A key that is deleted and used again gets a new id.'],
  collection: ['string', 'The collection.'],
  key: ['string', "The key, which is unique among the user's records in the collection."],
} as const;

export const recordPublicEvents = [
  publicEvent({
    type: 'record.created',
    from: 'RecordCreated',
    description: 'An extension created a record for the user.',
    fields: {
      ...keyFields,
      postId: ['string | null', 'The post that it refers to, which may be deleted or followers-only.'],
      channelId: channelIdField,
      data: ['Record<string, unknown> | null', "The record's structured data."],
      notifiedId: ['string | undefined', 'The user in `notify`, if there is one. A block or a mute may hide the notification.'],
      originalTime: ['string | undefined', 'When it happened in your product. Present only if you migrated it.'],
    },
    toData: ({ recordId, collection, key, postId = null, channelId, data, notifies, originalTime }) => ({
      recordId,
      collection,
      key,
      postId,
      channelId,
      data: decodeData(data),
      notifiedId: notifies?.userId,
      originalTime: originalTime === undefined ? undefined : toIsoTime(originalTime),
    }),
  }),
  publicEvent({
    type: 'record.deleted',
    from: 'RecordDeleted',
    description: "One of the user's records was deleted. Find it by `recordId`, because erasure empties the key.",
    fields: keyFields,
    toData: ({ recordId, collection, key }) => ({ recordId, collection, key }),
  }),
];
