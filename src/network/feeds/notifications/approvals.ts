import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { Source } from './source.ts';

/** The last time that a user approved each follow request. A row counts only while the follow that it approved exists. */
export const approvals = readModelTable({
  name: 'approval_notifications',
  columns: { recipient: 'uuid not null', actor: 'uuid not null', place: 'bigint not null', notified_at: 'bigint not null' },
  key: ['actor', 'recipient'],
  indexes: { approval_notifications_by_place: '(recipient, place)' },
  addedBy: {
    FollowerAccepted: ({ followerId, notifies }, { user, time }) =>
      notifies ? { recipient: followerId, actor: user, notified_at: time } : [],
  },
  removedBy: { FollowerAccepted: ({ followerId, notifies }, { user }) => (notifies ? { recipient: followerId, actor: user } : []) },
  unless: wasDeleted('new.recipient'),
  onAccountDeletion: { deleteBy: ['actor', 'recipient'] },
});

const selectApprovals = (recipient: string): string =>
  `select place, 'FOLLOW_ACCEPTED'::text as kind, actor, null::uuid as post_id, notified_at from ${live}.approval_notifications
    where recipient = ${recipient}`;

export const approvalSource: Source = {
  kinds: ['FOLLOW_ACCEPTED'],
  hasRows: ({ recipient }) => `exists (${selectApprovals(recipient)})`,
  rows: ({ recipient }) => selectApprovals(recipient),
  isValid: ({ recipient }) =>
    `exists (select from ${live}.follows where (follower, followee) = (${recipient}, event.actor) and follows.place < event.place offset 0)`,
};
