import { hash } from 'node:crypto';
import { accept, parseString, reject, type CommandDefinition, type EventHandlers } from '../../../actors/decider.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { isDataJson } from '../../model/data.ts';
import { parsePostId } from '../../model/post-id.ts';
import type { RecordCreated } from './events.ts';
import { isCollectionName, isRecordKey, parseRecordId, type RecordId, type RecordKey } from './keys.ts';

/** A record takes 32 bytes, and a deleted one leaves nothing. Erasing the key from both of its events therefore yields the same state. */
interface RecordsState {
  recordIds: IdSet | undefined;
  recordKeyHashes: IdSet | undefined;
}

export type CreateRecord = Omit<RecordCreated, 'type'> & {
  readonly type: 'CreateRecord';
  /** The user cannot see the post, so only a retry is accepted. */
  readonly isPostUnavailable?: true;
};

/** `recordId` is the record that had the key when the gateway looked it up, if any. */
type DeleteRecord = RecordKey & { readonly type: 'DeleteRecord'; readonly recordId?: RecordId };

const rejections = ['post-not-found', 'record-exists', 'too-many-records'] as const;

const createRecord: CommandDefinition<CreateRecord, RecordsState, (typeof rejections)[number]> = {
  type: 'CreateRecord',
  format: 7,
  parse(body) {
    const { collection, key, data } = body;
    const recordId = parseString(body['recordId'], parseRecordId);
    const postId = parseString(body['postId'], parsePostId);
    if (!recordId || !isCollectionName(collection) || !isRecordKey(key)) return undefined;
    if ((body['postId'] !== undefined && !postId) || (data !== undefined && !isDataJson(data))) return undefined;
    return {
      type: 'CreateRecord',
      recordId,
      collection,
      key,
      ...(postId && { postId }),
      ...(data && { data }),
      ...(body['isPostUnavailable'] === true && { isPostUnavailable: true }),
    };
  },
  fingerprintFields: ({ collection, key, postId = null, data = null }) => [collection, key, postId, data],
  // All of a user's records share one limit.
  conflictKey: () => 'records',
  decide({ recordId, collection, key, postId, data, isPostUnavailable }, { recordIds, recordKeyHashes }) {
    if (isPostUnavailable) return reject('post-not-found');
    if (recordKeyHashes?.has(hashKey({ collection, key }))) return reject('record-exists');
    if ((recordIds?.size ?? 0) >= limits.recordsMax) return reject('too-many-records');
    return accept({ type: 'RecordCreated', recordId, collection, key, ...(postId && { postId }), ...(data && { data }) });
  },
};

const deleteRecord: CommandDefinition<DeleteRecord, RecordsState, never> = {
  type: 'DeleteRecord',
  rateLimit: 'unlimited',
  format: 7,
  parse(body) {
    const { collection, key } = body;
    const recordId = parseString(body['recordId'], parseRecordId);
    if (!isCollectionName(collection) || !isRecordKey(key) || (body['recordId'] !== undefined && !recordId)) return undefined;
    return { type: 'DeleteRecord', collection, key, ...(recordId && { recordId }) };
  },
  fingerprintFields: ({ collection, key }) => [collection, key],
  conflictKey: () => 'records',
  // If another record has the key by now, it was created during this request, and the deletion counts as having come first.
  decide: ({ recordId, collection, key }, { recordIds }) =>
    recordId && recordIds?.has(recordId) ? accept({ type: 'RecordDeleted', recordId, collection, key }) : accept(),
};

/** Returns 128 bits in hexadecimal, which an `IdSet` can hold. */
function hashKey({ collection, key }: RecordKey): string {
  return hash('sha256', `${collection}/${key}`).slice(0, 32);
}

const initial: RecordsState = { recordIds: undefined, recordKeyHashes: undefined };

const handlers: EventHandlers<RecordsState> = {
  RecordCreated(state, event) {
    (state.recordIds ??= new IdSet()).add(event.recordId);
    (state.recordKeyHashes ??= new IdSet()).add(hashKey(event));
  },
  RecordDeleted(state, event) {
    state.recordIds?.delete(event.recordId);
    state.recordKeyHashes?.delete(hashKey(event));
  },
};

export const recordCommands = { initial, rejections, commands: [createRecord, deleteRecord], handlers } as const;
