import { hash } from 'node:crypto';
import { accept, defineCommand, reject, type CommandOf, type EventHandlers, type ActorState } from '../../../actors/decider.ts';
import { field } from '../../../events/fields.ts';
import { IdSet } from '../../../actors/id-set.ts';
import { limits } from '../../../config/limits.ts';
import { isDataJson } from '../../model/values/data.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { isCollectionName, isRecordKey, parseRecordId, type RecordKey } from './keys.ts';
import { createCharge, directCharge } from '../../instance/rate-limits/charges.ts';

/** A record takes 32 bytes, and a deleted one leaves nothing. Erasing the key from both of its events therefore yields the same state. */
export interface RecordsState {
  recordIds: IdSet | undefined;
  recordKeyHashes: IdSet | undefined;
}

const rejections = ['post-not-found', 'record-exists', 'too-many-records'] as const;

export const createRecord = defineCommand('CreateRecord', {
  rateLimit: {
    charges: ({ notify }, user) => [
      createCharge('commands', user),
      ...(notify && notify !== user ? [{ ...directCharge(user, notify), isOptional: true as const }] : []),
    ],
    without: (command) => ({ ...command, isSilent: true as const }),
  },
  format: 7,
  fields: {
    recordId: field.id(parseRecordId),
    collection: field.matching(isCollectionName),
    key: field.matching(isRecordKey),
    postId: field.id(parsePostId).optional(),
    data: field.matching(isDataJson).optional(),
    notify: field.userId.optional(),
    /** The user cannot see the post, so only a retry is accepted. */
    isPostUnavailable: field.flag,
    /** The sender has notified this user too often. `notify` stays, because a retry must have the same fingerprint. */
    isSilent: field.flag,
    channelId: field.userId.optional(),
  },
  fingerprint: ({ collection, key, postId = null, data = null, notify }) => [collection, key, postId, data, ...(notify ? [notify] : [])],
  // All of a user's records share one limit.
  conflictKey: () => 'records',
  decide(
    { recordId, collection, key, postId, data, notify, isPostUnavailable, isSilent, channelId },
    { userId, recordIds, recordKeyHashes }: RecordsState & ActorState,
  ) {
    if (isPostUnavailable) return reject('post-not-found');
    if (recordKeyHashes?.has(hashKey({ collection, key }))) return reject('record-exists');
    if ((recordIds?.size ?? 0) >= limits.recordsMax) return reject('too-many-records');
    const notifies = notify && notify !== userId && !isSilent && { userId: notify, subject: hashKey({ collection, key }) };
    return accept({
      type: 'RecordCreated',
      recordId,
      collection,
      key,
      ...(postId && { postId }),
      ...(data && { data }),
      ...(notifies && { notifies }),
      ...(channelId && { channelId }),
    });
  },
});

export type CreateRecord = CommandOf<typeof createRecord>;

/** `recordId` is the record that had the key when the gateway looked it up, if any. */
const deleteRecord = defineCommand('DeleteRecord', {
  rateLimit: 'unlimited',
  format: 7,
  fields: { collection: field.matching(isCollectionName), key: field.matching(isRecordKey), recordId: field.id(parseRecordId).optional() },
  fingerprint: ['collection', 'key'],
  conflictKey: () => 'records',
  // If another record has the key by now, it was created during this request, and the deletion counts as having come first.
  decide: ({ recordId, collection, key }, { recordIds }: RecordsState) =>
    recordId && recordIds?.has(recordId) ? accept({ type: 'RecordDeleted', recordId, collection, key }) : accept(),
});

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
