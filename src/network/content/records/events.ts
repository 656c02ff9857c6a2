import { defineEvent, isId, isText } from '../../../events/event-types.ts';
import type { DataJson } from '../../model/data.ts';
import type { PostId } from '../../model/post-id.ts';
import type { RecordId, RecordKey } from './keys.ts';

/** A record is a product's own kind of fact about a user, such as kudos. It never changes after it is created. */
export type RecordCreated = RecordKey & {
  readonly type: 'RecordCreated';
  readonly recordId: RecordId;
  readonly postId?: PostId;
  readonly data?: DataJson;
};

export type RecordDeleted = RecordKey & { readonly type: 'RecordDeleted'; readonly recordId: RecordId };

const contentKey = ({ recordId }: { readonly recordId: RecordId }) => `record ${recordId}`;

export const recordEvents = {
  RecordCreated: defineEvent<RecordCreated, [RecordId, string, string, PostId | null, DataJson | null]>({
    version: 1,
    generation: 5,
    personal: ['key', 'data'],
    redaction: {
      rules: [{ fields: ['key', 'data'], until: contentKey, redact: ({ data: _data, ...record }) => ({ ...record, key: '' }) }],
      placeholder: true,
    },
    toFields: ({ recordId, collection, key, postId = null, data = null }) => [recordId, collection, key, postId, data],
    fits: ([recordId, collection, key, postId, data, ...rest]) =>
      isId(recordId) &&
      isId(collection) &&
      isText(key) &&
      (postId === null || isId(postId)) &&
      (data === null || isText(data)) &&
      rest.length === 0,
    fromFields: ([recordId, collection, key, postId, data]) => ({
      type: 'RecordCreated',
      recordId,
      collection,
      key,
      ...(postId !== null && { postId }),
      ...(data !== null && { data }),
    }),
  }),

  RecordDeleted: defineEvent<RecordDeleted, [RecordId, string, string]>({
    version: 1,
    generation: 5,
    personal: ['key'],
    redaction: { ends: contentKey, rules: [{ fields: ['key'], until: contentKey, endsItself: true }], placeholder: true },
    toFields: ({ recordId, collection, key }) => [recordId, collection, key],
    fits: ([recordId, collection, key, ...rest]) => isId(recordId) && isId(collection) && isText(key) && rest.length === 0,
    fromFields: ([recordId, collection, key]) => ({ type: 'RecordDeleted', recordId, collection, key }),
  }),
};
