import type { UserId } from '../../../events/ids.ts';
import { hiddenFrom } from '../../visibility/accounts-sql.ts';
import { showsNobodyHidden, isMeantFor } from '../../visibility/sql.ts';
import type { Context } from '../../model/context.ts';
import { live } from '../../model/live-schema.ts';
import type { PostId } from '../../model/post-id.ts';
import { postColumns, postRow } from '../../model/post-row.ts';
import type { PostColumns, PostRow } from '../../model/post-row.ts';
import { sharedStatement } from '../../model/shared-statement.ts';
import type { HydrationCache } from '../../model/hydration.ts';

/** Posts above an answer that it brings along. Those with which its author led up to it do not count. */
const broughtMax = 2;

/** Posts above an answer that are looked at. */
export const aboveMax = 25;

/** A post above an answer of the page. */
interface Above {
  readonly id: PostId;
  readonly parentId: PostId | null;
  readonly brought: PostRow | null;
}

/** What is reposted stands for itself, and brings nothing along. */
const firstStepsOf = ({ entry }: PostRow) => (entry ? broughtMax : 0);

/** As `aboveSql`, from the gateway's memory. */
export async function recallAbove(answers: readonly PostRow[], facts: HydrationCache, viewer: UserId | null): Promise<Above[]> {
  const found: Above[] = [];
  const climb = async (answer: PostRow) => {
    let [below, steps] = [answer, firstStepsOf(answer)];
    for (let number = 0; number < aboveMax && below.inReplyTo !== null; number += 1) {
      const post = await facts.known(below.inReplyTo);
      if (post === null || !facts.showsAbove(viewer, post)) return;
      if (steps > 0 || post.row.author.id !== below.author.id) steps += 1;
      below = post.row;
      found.push({ id: below.id, parentId: below.inReplyTo, brought: steps <= broughtMax ? await facts.counted(below) : null });
    }
  };
  await Promise.all(answers.map(climb));
  return found;
}

type AboveColumns = { readonly id: PostId; readonly parent_id: PostId | null; readonly steps: number } & (
  | PostColumns
  | { readonly post_id: null }
);

/** Up to the first post that the viewer is not shown. One more row than is brought along is read whole: it is `inReplyTo` of the topmost. */
const aboveSql = `
  with recursive ${hiddenFrom('asked.viewer')},
  above (id, parent_id, author_id, steps, number) as (
    select null::uuid, *, 0 from unnest(asked.parents::uuid[], asked.authors::uuid[], asked.first_steps::int[])
    union all
    select next.*, case when steps = 0 and next.author_id = above.author_id then 0 else steps + 1 end, number + 1
    from above cross join lateral (
      select id, in_reply_to, author_id from ${live}.posts
      where id = above.parent_id and ${showsNobodyHidden('asked.viewer')} and ${isMeantFor('asked.viewer')}
        and not exists (select from ${live}.hidden_answers where post_id = posts.id and hides) limit 1) next
    where number < ${aboveMax} and above.parent_id is not null)
  select above.id, parent_id, steps, whole.* from above left join lateral (
    select ${postColumns} from ${live}.posts post join ${live}.users on users.id = post.author_id
    where post.id = above.id and steps <= ${broughtMax + 1} limit 1) whole on true
  where number > 0`;

const aboveStatement = sharedStatement<AboveColumns, 'parents' | 'authors' | 'first_steps'>(
  'above-answers',
  ['parents', 'authors', 'first_steps'],
  aboveSql,
);

export async function readAbove(answers: readonly PostRow[], { services, loaders, viewerId }: Context): Promise<Above[]> {
  const found = await aboveStatement(services.database, {
    viewer: viewerId,
    parents: answers.map(({ inReplyTo }) => inReplyTo),
    authors: answers.map(({ author }) => author.id),
    first_steps: answers.map(firstStepsOf),
  });
  return found.map((columns) => {
    const row = columns.post_id === null ? null : postRow(services.logId, columns);
    if (row) loaders.posts.prime(row.id, row);
    return { id: columns.id, parentId: columns.parent_id, brought: columns.steps <= broughtMax ? row : null };
  });
}
