import { live } from '../model/sql/live-schema.ts';
import { blocksDomainOf, doesFollow, isInactive, isLimited, type UserSql } from './accounts-sql.ts';

// Whose direct messages and invitations reach a user. messaging/direct-messages/queries/rules.ts explains the rules.

export const canReadFrom = (user: UserSql, sender: UserSql): string =>
  `not (${isInactive(sender)} or ${blocksDomainOf(user, sender)}
    or exists (select from ${live}.blocks where (blocker, blocked) = (${user}, ${sender})))`;

export function acceptsMessagesFrom(user: UserSql, sender: UserSql): string {
  const isMuted = `exists (select from ${live}.mutes where (muter, muted) = (${user}, ${sender}))`;
  return `(${user} = ${sender} or ${canReadFrom(user, sender)} and not ${isMuted} and (not ${isLimited(sender)} or ${doesFollow(user, sender)}))`;
}
