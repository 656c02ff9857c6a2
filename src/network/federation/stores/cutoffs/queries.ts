import type { UserId } from '../../../../events/ids.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { authorIndexOrder } from '../../../content/posts/tables.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { isAuthorsHistory, isOnAuthorsTimeline } from '../../../visibility/timelines-sql.ts';
import type { Cutoffs } from '../../protocol/vocabulary/cutoffs.ts';

export interface DueAuthor {
  readonly userId: UserId;
  readonly cutoffs: Cutoffs;
  /** The position of the author's newest post. */
  readonly place: string;
}

interface DatedPost {
  readonly postId: PostId;
  readonly uri: string;
  readonly publishedAt: number;
  readonly isRestricted: boolean;
}

const table = 'starling.federation_cutoffs';

/** Keeps what was stated later, unless a wrong clock has dated it in the future. An author who has never had a cutoff gets no row. */
export async function saveCutoffs(db: Queryable, userId: UserId, cutoffs: Cutoffs, statedAt: number): Promise<void> {
  await db.query({
    name: 'save-cutoffs',
    text: `insert into ${table} as old (user_id, cutoffs, stated_at) select $1::uuid, $2::jsonb, $3::bigint
        where jsonb_strip_nulls($2) <> '{}' or exists (select from ${table} where user_id = $1)
      on conflict (user_id) do update set cutoffs = $2, stated_at = $3, next_at = case when old.cutoffs = $2 then old.next_at else 0 end
        where old.stated_at <= $3 or to_timestamp(old.stated_at / 1000) > now() + interval '1 minute'`,
    values: [userId, JSON.stringify(cutoffs), statedAt],
  });
}

const newestPlaces = [isAuthorsHistory, isOnAuthorsTimeline].map(
  (part) => `(select place from ${live}.posts where author_id = user_id and ${part} order by place desc limit 1)`,
);

/** The authors whose cutoffs or newest post have changed since their last check, or whose next post has become old enough. */
export function findDueAuthors(db: Queryable, now: number): Promise<readonly DueAuthor[]> {
  return db.query({
    text: `select user_id as "userId", cutoffs, place from ${table}, lateral (select greatest(${newestPlaces.join(', ')}) as place offset 0) newest
      where jsonb_strip_nulls(cutoffs) <> '{}' and place is not null and (next_at <= $1 or place <> checked_place)`,
    values: [now],
  });
}

export function listDatedPosts(db: Queryable, userId: UserId): Promise<readonly DatedPost[]> {
  // A removed post must not return after its cutoff.
  const selectOwn = (name: string) =>
    `select id, remote, closed, created_at, ${authorIndexOrder} from ${live}.${name} where author_id = $1`;
  return db.query({
    text: `select id as "postId", remote::json ->> 'uri' as uri, closed as "isRestricted",
        coalesce((remote::json ->> 'publishedAt')::float8, created_at) as "publishedAt"
      from (${['posts', 'hidden_posts'].map(selectOwn).join(' union all ')}) posts order by ${authorIndexOrder}`,
    values: [userId],
  });
}

/** Does nothing if the cutoffs have changed during the check. */
export async function markChecked(db: Queryable, { userId, cutoffs, place }: DueAuthor, nextAt: number): Promise<void> {
  await db.query({
    text: `update ${table} set checked_place = $3, next_at = $4 where user_id = $1 and cutoffs = $2`,
    values: [userId, JSON.stringify(cutoffs), place, nextAt === Infinity ? null : nextAt],
  });
}
