import type { UserSql } from './accounts-sql.ts';
import { live } from '../model/live-schema.ts';
import { isLimited } from './accounts-sql.ts';

/** SQL of a boolean. What a limited account writes is seen by itself and its followers alone. */
export function isWithheld(viewer: string, author: UserSql): string {
  return `(${isLimited(author)} and ${author} is distinct from ${viewer}
    and not exists (select from ${live}.follows reads where reads.follower = ${viewer} and reads.followee = ${author}))`;
}
