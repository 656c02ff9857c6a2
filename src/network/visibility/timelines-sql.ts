import { isInactive } from './accounts-sql.ts';
import { hasCustomAudience } from '../model/values/audience.ts';

// Whose timeline a row of `posts` belongs to. These conditions choose a list, and say nothing about who may read it: add a rule from sql.ts.
// The partial indexes of `posts` use the same text, so a query that omits a condition also loses its index.

/** The only way to list posts by their author, or all authors' posts by position. It leaves out channels and imported history. */
export const isOnAuthorsTimeline = 'not history and not in_channel';

/** The history that follows the regular posts on a profile. */
export const isAuthorsHistory = 'history and not in_channel';

export const isInAnyChannel = 'in_channel';

export const isOnChannelsTimeline = 'in_channel and not history';

export const isChannelsHistory = 'in_channel and history';

/**
 * The same posts as the previous two conditions, for the indexes by author and channel. The different text keeps PostgreSQL from using an index by
 * channel instead, in which it would skip over all other authors.
 */
export const isInAuthorsChannels = {
  regular: 'channel_id is not null and not history',
  history: 'channel_id is not null and history',
} as const;

/** It leaves out the channel's history, which must never count as new. */
export const isInChannel = (channel: string): string => `${isOnChannelsTimeline} and channel_id = ${channel}`;

/** The post is on no timeline, because its channel is suspended or deleted. */
export const isInInactiveChannel = (post: string): string => `(${post}.in_channel and ${isInactive(`${post}.channel_id`)})`;

/** A condition on a row of `entries`: it is on its author's timeline, although some of the author's followers may not read it. */
export const isWithheldFromSomeFollowers = (entry: string): string => `(${entry}.channel_id is null and ${hasCustomAudience(entry)})`;
