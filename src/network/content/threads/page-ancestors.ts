import type { UserId } from '../../../events/ids.ts';
import { hiddenFrom } from '../../visibility/accounts-sql.ts';
import { passesFeedRules, isMeantFor } from '../../visibility/sql.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { postColumns, postRow, type PostColumns, type PostRow } from '../../model/rows/post-row.ts';
import { sharedStatement } from '../../model/sql/shared-statement.ts';
import type { HydrationCache } from '../../model/ports/hydration.ts';

/** How many ancestors are included with a reply. The author's own posts directly above it do not count. */
const includedMax = 2;

/** How many ancestors of a reply are examined. */
export const ancestorsMax = 25;

/** An ancestor of a reply in the page. */
interface Ancestor {
  readonly id: PostId;
  readonly parentId: PostId | null;
  readonly included: PostRow | null;
}

/** `steps` counts ancestors against `includedMax`. A repost starts at the limit, so that it is shown without ancestors. */
const initialSteps = ({ entry }: PostRow) => (entry ? includedMax : 0);

/** The in-memory equivalent of `ancestorsSql`. */
export async function ancestorsFromCache(replies: readonly PostRow[], cache: HydrationCache, viewer: UserId | null): Promise<Ancestor[]> {
  const found: Ancestor[] = [];
  const collectAncestors = async (reply: PostRow) => {
    let [current, steps] = [reply, initialSteps(reply)];
    for (let depth = 0; depth < ancestorsMax && current.inReplyTo !== null; depth += 1) {
      const post = await cache.postToCheck(viewer, current.inReplyTo);
      if (post === null || !cache.showsAsAncestor(viewer, post)) return;
      if (steps > 0 || post.row.author.id !== current.author.id) steps += 1;
      current = post.row;
      found.push({ id: current.id, parentId: current.inReplyTo, included: steps <= includedMax ? await cache.withCounts(current) : null });
    }
  };
  await Promise.all(replies.map(collectAncestors));
  return found;
}

type AncestorColumns = { readonly id: PostId; readonly parent_id: PostId | null; readonly steps: number } & (
  | PostColumns
  | { readonly post_id: null }
);

/** Stops at the first post that is hidden from the viewer. It reads one extra row in full, for `inReplyTo` of the topmost included post. */
const ancestorsSql = `
  with recursive ${hiddenFrom('asked.viewer')},
  above (id, parent_id, author_id, steps, number) as (
    select null::uuid, *, 0 from unnest(asked.parents::uuid[], asked.authors::uuid[], asked.first_steps::int[])
    union all
    select next.*, case when steps = 0 and next.author_id = above.author_id then 0 else steps + 1 end, number + 1
    from above cross join lateral (
      select id, in_reply_to, author_id from ${live}.posts
      where id = above.parent_id and ${passesFeedRules('asked.viewer')} and ${isMeantFor('asked.viewer')}
        and not exists (select from ${live}.hidden_answers where post_id = posts.id and hides) limit 1) next
    where number < ${ancestorsMax} and above.parent_id is not null)
  select above.id, parent_id, steps, whole.* from above left join lateral (
    select ${postColumns} from ${live}.posts post join ${live}.users on users.id = post.author_id
    where post.id = above.id and steps <= ${includedMax + 1} limit 1) whole on true
  where number > 0`;

const ancestorsStatement = sharedStatement<AncestorColumns, 'parents' | 'authors' | 'first_steps'>(
  'above-answers',
  ['parents', 'authors', 'first_steps'],
  ancestorsSql,
);

export async function ancestorsFromDatabase(replies: readonly PostRow[], { services, loaders, viewerId }: Context): Promise<Ancestor[]> {
  const found = await ancestorsStatement(services.database, {
    viewer: viewerId,
    parents: replies.map(({ inReplyTo }) => inReplyTo),
    authors: replies.map(({ author }) => author.id),
    first_steps: replies.map(initialSteps),
  });
  return found.map((columns) => {
    const row = columns.post_id === null ? null : postRow(services.logId, columns);
    if (row) loaders.posts.prime(row.id, row);
    return { id: columns.id, parentId: columns.parent_id, included: columns.steps <= includedMax ? row : null };
  });
}
