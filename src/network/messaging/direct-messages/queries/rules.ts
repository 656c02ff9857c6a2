import { doesFollow, isInactive, isLimited } from '../../../visibility/accounts-sql.ts';
import type { UserSql } from '../../../visibility/accounts-sql.ts';
import { live } from '../../../model/live-schema.ts';

// Who gets what, as SQL. `got` is a row of `deliveries`, and `mine` one of `conversations`.
//
// - Blocking someone hides their messages from you. They keep the messages you already sent, so that they can report them.
// - Who is muted, or limited and not followed, is not heard: the messages stand in their conversation, and neither list it, count nor notify.
// - A conversation is a request until oneself or somebody whom one follows has written in it. Requests stand apart, and do not notify.

const mayReadFrom = (user: UserSql, sender: UserSql): string =>
  `not (${isInactive(sender)} or exists (select from ${live}.blocks where (blocker, blocked) = (${user}, ${sender})))`;

export const isReadable = mayReadFrom('got.user_id', 'got.sender');

export function acceptsMessagesFrom(user: UserSql, sender: UserSql): string {
  const isMuted = `exists (select from ${live}.mutes where (muter, muted) = (${user}, ${sender}))`;
  return `(${user} = ${sender} or ${mayReadFrom(user, sender)} and not ${isMuted} and (not ${isLimited(sender)} or ${doesFollow(user, sender)}))`;
}

export const ownDeliveries = `${live}.deliveries got where got.user_id = mine.user_id and got.conversation = mine.id`;

/** The last message of each person in `mine` who is heard. It costs the same, however much the others have written. */
export const latestAcceptedMessages = `unnest(mine.people::uuid[]) person (id)
  cross join lateral (select got.place from ${ownDeliveries} and got.sender = person.id order by got.place desc limit 1) said
  where ${acceptsMessagesFrom('mine.user_id', 'person.id')}`;
