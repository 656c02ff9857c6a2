import { live } from '../model/sql/live-schema.ts';
import { isInactive } from './accounts-sql.ts';

// A link to a channel lets newcomers sign up if an invitation to the site has the same code. Each keeps its own rules, and a sign-up must
// pass both. These are SQL conditions on the rows `link` of `channel_links` and `invitations` of `currentInvitations`.

/** Neither the link's channel nor its creator is suspended or deleted. */
export const isLinkActive = `(${isInactive('link.channel_id')} or ${isInactive('link.creator_id')}) is not true`;

/** A user who has already taken a use needs no other. `user` may be null. */
export const hasUseFor = (user: string): string => `(link.uses_max is null or link.use_count < link.uses_max
  or exists (select from ${live}.channel_link_uses where (link_id, user_id) = (link.id, ${user})))`;

/** The invitation belongs to a link, which may have ended. */
export const belongsToLink = `exists (select from ${live}.issued_channel_links where invitation_id = invitations.id)`;

/** The invitation belongs to no link, or to one that has not ended and meets the condition. */
export const isAllowedByLink = (condition = 'true'): string =>
  `(not ${belongsToLink} or exists (select from ${live}.channel_links link where link.code = invitations.code and ${condition}))`;
