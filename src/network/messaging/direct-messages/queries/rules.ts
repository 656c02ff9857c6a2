import { doesFollow, isInactive, isLimited } from '../../../visibility/accounts-sql.ts';
import type { UserSql } from '../../../visibility/accounts-sql.ts';
import { live } from '../../../model/live-schema.ts';

// The delivery rules, as SQL. `delivery` is a row of `deliveries`, and `mine` is a row of `conversations`.
//
// - Blocking someone hides their messages from you. They keep the messages you already sent, so that they can report them.
// - You do not *accept* messages from someone you have muted, or from a limited account that you do not follow. Those messages appear in their
//   conversation, but do not put it in your list, count as unread or notify you.
// - A conversation is a request until you, or someone you follow, have written in it. Requests are listed separately and do not notify you.
//
// `inbox/rows-sql.ts` applies these rules to whole conversations when events are projected.

const canReadFrom = (user: UserSql, sender: UserSql): string =>
  `not (${isInactive(sender)} or exists (select from ${live}.blocks where (blocker, blocked) = (${user}, ${sender})))`;

export const isReadable = canReadFrom('delivery.user_id', 'delivery.sender');

export function acceptsMessagesFrom(user: UserSql, sender: UserSql): string {
  const isMuted = `exists (select from ${live}.mutes where (muter, muted) = (${user}, ${sender}))`;
  return `(${user} = ${sender} or ${canReadFrom(user, sender)} and not ${isMuted} and (not ${isLimited(sender)} or ${doesFollow(user, sender)}))`;
}

export const ownDeliveries = `${live}.deliveries delivery where delivery.user_id = mine.user_id and delivery.conversation = mine.id`;
