import { live } from '../../model/sql/live-schema.ts';
import { doesFollow, type UserSql } from '../../visibility/accounts-sql.ts';

// Interaction policies as SQL conditions. `permit` is the alias of a row of `interaction_rules`.

const needsNoApproval = (user: UserSql): string => `(${user} = permit.author_id or ${user}::text = any(permit.allowed)
  or (permit.interaction = 'reply' and (
    exists (select from ${live}.posts ruled where ruled.id = permit.post_id and ruled.parent_author_id = ${user})
    or exists (select from ${live}.mentions named join ${live}.users who using (user_key) where named.post_id = permit.post_id and who.id = ${user}))))`;

/** Only the author's server knows the follows between two remote users. */
const mayRequest = (user: UserSql): string => `(permit.on_request && array['everybody', ${user}::text]
  or ('followers' = any(permit.on_request) and ${doesFollow(user, 'permit.author_id')})
  or ('following' = any(permit.on_request) and ${doesFollow('permit.author_id', user)})
  or (permit.on_request && '{followers,following}' and exists (select from ${live}.users who where who.id = ${user} and who.host is not null)))`;

/** An SQL array of the interactions with a post that its author forbids the user. */
export const forbiddenInteractions = (post: string, user: UserSql): string => `array(
  select permit.interaction from ${live}.interaction_rules permit
  where permit.post_id = ${post} and not ${needsNoApproval(user)} and not ${mayRequest(user)} order by 1)`;

/** A condition on a row of `posts`: the author of the reply's parent has yet to approve it. A rule applies only to the replies that follow it. */
export const replyAwaitsApproval = (post: string): string => `exists (select from ${live}.interaction_rules permit
  where permit.post_id = ${post}.in_reply_to and permit.interaction = 'reply' and permit.place < ${post}.place and not ${needsNoApproval(`${post}.author_id`)}
    and not exists (select from ${live}.interaction_approvals given where given.post_id = ${post}.id and given.interaction = 'reply') offset 0)`;

export const repostNeedsApproval = (post: string, user: UserSql): string => `exists (
  select from ${live}.interaction_rules permit where permit.post_id = ${post} and permit.interaction = 'repost' and not ${needsNoApproval(user)})`;
