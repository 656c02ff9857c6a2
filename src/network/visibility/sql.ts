import { isBlocked } from './accounts-sql.ts';
import type { UserSql } from './accounts-sql.ts';
import { live } from '../model/live-schema.ts';
import { isWithheld } from './withheld.ts';

// WHO MAY SEE A POST, as SQL. `timelines/entry.ts` says the same for memory and pushes.
// `viewer` is null for nobody. `post`: the name under which the statement reads a row of `posts`.

/** The whole rule: no block stands between the two, the author is there, and the post is meant for the viewer. */
export function maySee(viewer: UserSql, post = 'posts'): string {
  return `(not ${isBlocked(viewer, `${post}.author_id`)} and ${isMeantFor(viewer, post)})`;
}

/** For statements that look after blocks themselves. */
export function isMeantFor(viewer: UserSql, post = 'posts'): string {
  return `(not ${isWithheld(viewer, `${post}.author_id`)} and ${isInAudience(viewer, post)})`;
}

/** A closed post is for its author, for who follows the author now, and for whom it answers or mentions. */
export function isInAudience(viewer: UserSql, post: string): string {
  // With `offset 0` each is one look into an index. Otherwise PostgreSQL may first gather all follows and mentions of the viewer.
  return `(not ${post}.closed or coalesce(${viewer} in (${post}.author_id, ${post}.parent_author_id), false)
    or exists (select from ${live}.follows reads where reads.follower = ${viewer} and reads.followee = ${post}.author_id offset 0)
    or exists (select from ${live}.mentions named join ${live}.users reader using (handle)
      where named.post_id = ${post}.id and reader.id = ${viewer} offset 0))`;
}
