import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { hiddenFrom } from '../../visibility/accounts-sql.ts';
import { canViewPost, isMeantFor, passesFeedRules } from '../../visibility/sql.ts';

// A page of descendants is read by walking the reply tree depth first, oldest reply first, until the page is full. Each step moves to the
// first reply, or else to the next sibling, or else back to the parent. The walk needs no stack, so it can resume at any post.
// The page on which a branch ends also takes one step for each level that it climbs back.

export interface DescendantRange {
  readonly viewer: UserId | null;
  readonly post: PostId;
  readonly count: number;
}

interface Visit {
  readonly id: PostId;
  readonly parentId: PostId;
  readonly shown: boolean;
}

/** Returns the first descendants of a post. Replies below a post that is deleted or hidden from the viewer are omitted. */
export async function readVisibleDescendantIds(db: Queryable, { viewer, post, count }: DescendantRange): Promise<PostId[]> {
  const visits = await db.query<Visit>({ name: 'visible-descendants', text: walkVisiblePosts, values: [viewer, post, count, null] });
  return visits.filter(({ shown }) => shown).map(({ id }) => id);
}

/**
 * Returns the descendants that follow `after`, including deleted ones. A restricted reply that the viewer may not see is omitted,
 * unless one of its own descendants is included. Returns undefined if `after` is not an included descendant.
 */
export async function readDescendantIds(
  db: Queryable,
  { viewer, post, count }: DescendantRange,
  after: PostId | null,
): Promise<PostId[] | undefined> {
  if (after !== null && !(await isDescendant(db, after, post))) return undefined;
  // The walk starts with the cursor's own post.
  const start = after === null ? 0 : 1;
  const visits = await db.query<Visit>({ name: 'descendants', text: walkLines, values: [viewer, post, start + count, after] });
  const included = new Set<PostId>();
  for (const { id, parentId, shown } of visits.toReversed()) if (shown || included.has(id)) included.add(id).add(parentId);
  if (after !== null && !included.has(after)) return undefined;
  return visits.flatMap(({ id }) => (included.has(id) ? id : [])).slice(start, start + count);
}

/** Takes one lookup if `ancestor` is the first post of the thread, and otherwise one for each level between the two posts. */
async function isDescendant(db: Queryable, post: PostId, ancestor: PostId): Promise<boolean> {
  const found = await db.query({
    name: 'is-descendant',
    text: `
      with recursive above (id, thread_id, steps) as (
        select parent_id, thread_id, 1 from ${live}.thread_links where post_id = $1 and post_id <> $2
        union all
        select link.*, steps + 1 from above
          cross join lateral (select parent_id, thread_id from ${live}.thread_links where post_id = above.id limit 1) link
          where steps < ${limits.threadWalkStepsMax})
      select from above where $2 in (id, thread_id) limit 1`,
    values: [post, ancestor],
  });
  return found.length > 0;
}

interface Tree {
  readonly table: 'replies' | 'thread_links';
  /** An SQL condition on the table's row `link`: the reply counts toward the page. */
  readonly isShown: string;
  /** Whether to visit the replies to a post that is not shown. */
  readonly entersHidden: boolean;
}

/** Selects the visits of the viewer `$1` below the post `$2`, until `$3` are shown. It starts at `$4`, or at the first reply if that is null. */
function walkSql({ table, isShown, entersHidden }: Tree): string {
  // Imported replies can form a cycle. Every cycle that the walk can reach passes through `$2`.
  const links = `${live}.${table} link where link.post_id <> $2${table === 'thread_links' ? ' and not link.detached' : ''}`;
  const visit = (condition: string) => `(
    select post_id, parent_id, place, true as is_new, ${isShown} as shown
    from (select * from ${links} and ${condition} order by link.place limit 1) link)`;
  return `
    with recursive ${hiddenFrom('$1::uuid')},
    walk as (
      select *, shown::int as found, 1 as steps
      from (${visit('link.post_id = $4::uuid')} union all ${visit('$4 is null and link.parent_id = $2')}) start
      union all
      select next.*, found + next.shown::int, steps + 1 from walk cross join lateral (
        ${visit(`${entersHidden ? 'walk.is_new' : 'walk.shown'} and link.parent_id = walk.post_id`)}
        union all ${visit('link.parent_id = walk.parent_id and link.place > walk.place')}
        union all select post_id, parent_id, place, false, false from ${links} and link.post_id = walk.parent_id
        limit 1) next
      where found < $3::bigint and steps < ${limits.threadWalkStepsMax})
    select post_id as id, parent_id as "parentId", shown from walk where is_new order by steps`;
}

const postMatches = (condition: string) => `exists (select from ${live}.posts where posts.id = link.post_id and ${condition} offset 0)`;

const walkVisiblePosts = walkSql({
  table: 'replies',
  isShown: postMatches(`${passesFeedRules('$1::uuid')} and ${isMeantFor('$1::uuid')}`),
  entersHidden: false,
});

const walkLines = walkSql({
  table: 'thread_links',
  isShown: `(not link.closed or ${postMatches(canViewPost('$1::uuid'))})`,
  entersHidden: true,
});
