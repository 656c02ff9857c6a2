import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Hashtag } from '../../../text/entities.ts';
import { live } from '../../model/sql/live-schema.ts';

/** Most recently followed first. */
export function findFollowedTags(db: Queryable, user: UserId) {
  return db.query<Hashtag>({
    name: 'followed-tags',
    text: `select tag as key, name from ${live}.followed_tags where user_id = $1 order by place desc`,
    values: [user],
  });
}
