import { wasDeleted } from '../../../../../src/network/identity/accounts/inactive-accounts.ts';
import { live } from '../../../../../src/network/model/sql/live-schema.ts';
import { readModelTable } from '../../../../../src/network/model/declarations/table.ts';
import { canViewPost } from '../../../../../src/network/visibility/sql.ts';
import type { UserSql } from '../../../../../src/network/visibility/accounts-sql.ts';
import { recordGroupSql } from './group.ts';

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
  addedBy: {
    RecordCreated: ({ notifies }, { user, time }) =>
      notifies ? { recipient: notifies.userId, actor: user, subject: notifies.subject, notified_at: time } : [],
  },
  unless: wasDeleted('new.recipient'),
  onAccountDeletion: { deleteBy: ['actor', 'recipient'] },
});

const currentRecord = `from ${live}.records where (records.user_id, records.subject, notified_id) = (sent.actor, sent.subject, sent.recipient) limit 1`;

/** A source for sources-sql.ts. It applies the `excluded` groups itself, because the merged rows have no collection. */
export const selectRecords = (recipient: UserSql, excluded: string): string => `
  select place, 'RECORD', actor, record.post_id, notified_at, record.id is not null and (${excluded} ? ${recordGroupSql}) is not true, false
  from ${live}.record_notifications sent left join lateral (select id, post_id, collection ${currentRecord}) record on true
  where recipient = ${recipient}`;

/** An SQL condition on the notification `event`: its record has no post, or one that the recipient can see. */
export const showsRecordPost = (recipient: UserSql): string =>
  `(event.post_id is null or (select ${canViewPost(recipient, 'about')} from ${live}.posts about where about.id = event.post_id) is true)`;

/** The `NotifyingRecord` of the notification `page`, or null. */
export const recordSql = (recipient: UserSql): string => `case when page.kind = 'RECORD' then (
  select (select json_build_object('collection', collection, 'key', key, 'data', data) ${currentRecord})
  from ${live}.record_notifications sent where (sent.recipient, sent.place) = (${recipient}, page.place)) end`;
