import { live } from '../../model/sql/live-schema.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { positionParameter, unpackPosition, type Position } from '../../../events/position.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { repostCommittedAt } from '../reactions/tables.ts';

const upperHalf = 'place >= (low + high) / 2 and place < high order by place limit 1';

/**
 * A binary search over positions, because timestamps increase with them and have no index. Invariant: every entry up to `low` is older than
 * `$1`, and no entry from `high` onward is.
 */
const lastPlaceBefore = `
  with recursive bounds (low, high) as (
    select 0::bigint, greatest((select max(place) from ${live}.posts), (select max(place) from ${live}.reposts)) + 1
    union all
    select case when probe.at < $1 then probe.place else low end, case when probe.at < $1 then high else (low + high) / 2 end
    from bounds left join lateral (
      (select place, created_at as at from ${live}.posts where not history and ${upperHalf})
      union all (select place, ${repostCommittedAt} from ${live}.reposts where ${upperHalf})
      order by place limit 1) probe on true
    where high - low > 1)
  select max(low) as place from bounds`;

export async function findLastPositionBefore(db: Queryable, logId: LogId, time: number): Promise<Position> {
  const [found] = await db.query<{ place: string }>({ name: 'last-place-before', text: lastPlaceBefore, values: [time] });
  return unpackPosition(logId, found!.place);
}

interface EntryIds {
  readonly postId: PostId;
  readonly repostedBy: UserId | null;
}

/** The post or repost that was recorded at a position. Does not check visibility. */
export async function findEntryAt(db: Queryable, position: Position): Promise<EntryIds | undefined> {
  const [found] = await db.query<EntryIds>({
    name: 'entry-at',
    text: `select id as "postId", null::uuid as "repostedBy" from ${live}.posts where place = $1
      union all select post_id, user_id from ${live}.reposts where place = $1`,
    values: [positionParameter(position)],
  });
  return found;
}

/** The post that was created at a position. Does not check visibility. */
export async function findPostIdAt(db: Queryable, position: Position): Promise<PostId | null> {
  const [found] = await db.query<{ id: PostId }>({
    name: 'post-at',
    text: `select id from ${live}.posts where place = $1`,
    values: [positionParameter(position)],
  });
  return found?.id ?? null;
}
