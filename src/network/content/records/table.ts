import { readModelTable } from '../../model/declarations/table.ts';

/** The records that have not been deleted. A record outlives its post, because its owner's actor does not learn of that deletion. */
export const records = readModelTable({
  name: 'records',
  columns: {
    id: 'uuid not null',
    user_id: 'uuid not null',
    place: 'bigint not null',
    // Milliseconds since the epoch.
    created_at: 'bigint not null',
    collection: 'text collate "C" not null',
    key: 'text collate "C" not null',
    post_id: 'uuid',
    data: 'text',
    notified_id: 'uuid',
    subject: 'uuid',
  },
  key: ['id'],
  // The first index is not unique, because all erased keys are empty.
  indexes: {
    records_by_key: '(user_id, collection, key)',
    records_by_user: '(user_id, place)',
    records_by_subject: '(user_id, subject) where subject is not null',
  },
  addedBy: {
    RecordCreated: ({ recordId, collection, key, postId = null, data = null, notifies, originalTime }, { user, time }) => ({
      id: recordId,
      user_id: user,
      created_at: originalTime ?? time,
      collection,
      key,
      post_id: postId,
      data,
      notified_id: notifies?.userId ?? null,
      subject: notifies?.subject ?? null,
    }),
  },
  removedBy: { RecordDeleted: ({ recordId }) => ({ id: recordId }) },
  onAccountDeletion: { deleteBy: ['user_id'] },
});
