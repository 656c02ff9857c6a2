import { live } from '../model/sql/live-schema.ts';
import { haveBlock, isInactive } from './accounts-sql.ts';
import { acceptsMessagesFrom } from './senders-sql.ts';

// An invitation to a channel is a message from its sender, and rests on the sender's rights. Both are checked when it is read, so that it lapses and returns
// with them without a write. These are SQL conditions on a row of `channel_invitations` with the given alias.

/** The invitation can be accepted: its sender, if it has one, has been a manager ever since, and their account is active. */
export const isValidInvitation = (invitation: string): string => `(${invitation}.invited_by is null
  or exists (select from ${live}.channel_managers sender
    where (sender.channel_id, sender.user_id) = (${invitation}.channel_id, ${invitation}.invited_by) and sender.place < ${invitation}.place
      and not ${isInactive('sender.user_id')} offset 0))`;

/** The invitation is listed and counted. Like a direct message, it is not if its sender is blocked, muted or limited. */
export function isShownInvitation(invitation: string): string {
  const [user, sender] = [`${invitation}.user_id`, `${invitation}.invited_by`] as const;
  return `(${invitation}.invited_by is null
    or ${isValidInvitation(invitation)} and ${acceptsMessagesFrom(user, sender)} and not ${haveBlock(user, sender)})`;
}
