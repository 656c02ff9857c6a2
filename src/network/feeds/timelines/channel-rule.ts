import { live } from '../../model/sql/live-schema.ts';
import { doesFollow, type UserSql } from '../../visibility/accounts-sql.ts';
import { canReadChannel, isMeantFor, isWithheld, passesFeedRules, passesHomeRules } from '../../visibility/sql.ts';

// SQL conditions on a row of `posts` that is in a channel. rules.ts has the same rules. The statement needs `hiddenFrom(viewer)`.

/** The channel's page shows the post to the viewer, and search finds it. */
export function isShownInChannel(viewer: UserSql): string {
  return `(${canReadChannel(viewer, 'posts')} and ${isMeantFor(viewer)} and ${passesFeedRules(viewer)}) is true`;
}

/** The rule for the public timeline and hashtag timelines. As in their home timeline, a manager is an ordinary member there. */
export function isShownOutsideChannel(viewer: UserSql): string {
  return `(${canReadChannel(viewer, 'posts')} and not ${isWithheld(viewer, 'posts.author_id')} and ${passesHomeRules(viewer)}) is true`;
}

/** Strangers can read a private account's posts in an open channel, but no list may collect them by author. This needs no row of `posts`. */
export function mayListByAuthor(viewer: UserSql, author: UserSql, channel: UserSql): string {
  return `(not exists (select from ${live}.locks where user_id = ${author} and ended is null offset 0)
    or ${author} = ${viewer} or ${doesFollow(viewer, author)} or ${doesFollow(viewer, channel)}) is true`;
}
