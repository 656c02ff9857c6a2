import { wasDeleted } from '../../identity/accounts/inactive-accounts.ts';
import { live } from '../../model/sql/live-schema.ts';
import { readModelTable } from '../../model/declarations/table.ts';
import { doesFollow, type UserSql } from '../../visibility/accounts-sql.ts';

/** The exceptions to the privacy setting `strangersApart`. Muting or blocking a sender withdraws the exception. */
export const acceptedSenders = readModelTable({
  name: 'accepted_senders',
  columns: { user_id: 'uuid not null', sender_id: 'uuid not null', place: 'bigint not null' },
  key: ['user_id', 'sender_id'],
  indexes: { accepted_senders_by_sender: '(sender_id)' },
  addedBy: { NotificationSenderAccepted: ({ senderId }, { user }) => ({ user_id: user, sender_id: senderId }) },
  unless: wasDeleted('new.sender_id'),
  removedBy: {
    UserBlocked: ({ blockedId }, { user }) => ({ user_id: user, sender_id: blockedId }),
    UserMuted: ({ mutedId }, { user }) => ({ user_id: user, sender_id: mutedId }),
  },
  onAccountDeletion: { deleteBy: ['user_id', 'sender_id'] },
});

const hasAcceptedSender = (recipient: UserSql, sender: UserSql): string =>
  `exists (select from ${live}.accepted_senders where (user_id, sender_id) = (${recipient}, ${sender}) offset 0)`;

/** An SQL condition: the sender is no stranger to the recipient. */
export const isKnownSender = (recipient: UserSql, sender: UserSql): string =>
  `(${doesFollow(recipient, sender)} or ${hasAcceptedSender(recipient, sender)})`;
