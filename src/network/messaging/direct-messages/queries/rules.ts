import { canReadFrom } from '../../../visibility/senders-sql.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { deliveryObstacles } from '../tables.ts';

// The delivery rules, as SQL. `delivery` is a row of `deliveries`, and `mine` is a row of `conversations`.
//
// - Blocking someone hides their messages from you. They keep the messages you already sent, so that they can report them.
// - Blocking a domain hides its accounts' messages from you.
// - You do not *accept* messages from someone you have muted, or from a limited account that you do not follow. Those messages appear in their
//   conversation, but do not put it in your list, count as unread or notify you.
// - A conversation is a request until you accept it, or you or someone you follow have written in it. Requests are listed separately and do
//   not notify you. A member who wrote while the site was a small community counts as someone you follow.
//
// `inbox/rows-sql.ts` applies these rules to whole conversations when events are projected.

export const isReadable = canReadFrom('delivery.user_id', 'delivery.sender');

/** The deliveries that count toward the inbox. */
export const ownDeliveries = `${live}.deliveries delivery
  where delivery.user_id = mine.user_id and delivery.conversation = mine.id and not delivery.is_quiet`;

/** Whether `sent`, a row of `sent_messages`, was delivered to the user of `mine`. Unlike the delivery itself, this outlasts a deletion. */
export const wasDelivered = `((sent.people is null or mine.user_id::text = any(sent.people))
  and not (${deliveryObstacles(live, 'mine.user_id', 'sent', 'sent.id').join(' or ')}))`;
