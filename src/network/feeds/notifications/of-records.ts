import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { live } from '../../model/sql/live-schema.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { canViewPost } from '../../visibility/sql.ts';
import { periodSql } from './groups/rule.ts';
import { ofPost, type Source } from './source.ts';

/**
 * The first time that a user's collection and key notified someone. The row outlives its record, and counts only while a record with that key
 * exists. Creating the record again therefore restores the notification at its original position.
 */
export const recordNotifications = readModelTable({
  name: 'record_notifications',
  columns: {
    recipient: 'uuid not null',
    actor: 'uuid not null',
    subject: 'uuid not null',
    place: 'bigint not null',
    notified_at: 'bigint not null',
  },
  key: ['actor', 'subject', 'recipient'],
  uniqueIndexes: { record_notifications_by_place: '(recipient, place)' },
  indexes: { record_notifications_by_period: `(recipient, ${periodSql('notified_at')}, place)` },
  addedBy: {
    RecordCreated: ({ notifies }, { user, time }) =>
      notifies ? { recipient: notifies.userId, actor: user, subject: notifies.subject, notified_at: time } : [],
  },
  unless: wasDeleted('new.recipient'),
  onAccountDeletion: { deleteBy: ['actor', 'recipient'] },
});

/** `timelessKeyOf` for the row `event`. */
const timelessKeySql = `('RECORD-' || event.post_id || '-' || event.collection)`;

export const recordSource: Source = {
  kinds: ['RECORD'],
  hasRows: ({ recipient }) => `exists (select from ${live}.record_notifications where recipient = ${recipient})`,
  rows: ({ recipient }) => `select sent.place, 'RECORD'::text as kind, actor, notified_at, record.*
    from ${live}.record_notifications sent left join lateral (select post_id, collection, key, data from ${live}.records
      where (records.user_id, records.subject, notified_id) = (sent.actor, sent.subject, sent.recipient) limit 1) record on true
    where recipient = ${recipient}`,
  // `matchesFilter` cannot exclude the groups of records, because it does not know the collection.
  isValid: ({ recipient, filter }) => `event.collection is not null 
    and (${filter.excluded} ?| array[${timelessKeySql}, ${timelessKeySql} || '-' || ${periodSql('event.notified_at')}]) is not true
    and (event.post_id is null or ${ofPost(canViewPost(recipient, 'post'))})`,
  details: () => `json_build_object('record', json_build_object('collection', collection, 'key', key, 'data', data))`,
};
