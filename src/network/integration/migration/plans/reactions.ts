import { live } from '../../../model/sql/live-schema.ts';
import { heart } from '../../../../text/emoji.ts';
import type { Batch } from '../batch.ts';
import { named, notFound } from '../outcome.ts';
import { findByPair } from '../queries.ts';
import type { LikeRow, RepostRow } from '../rows/types.ts';
import { checkUsers, differing, missing, originalTimeOf, remaining, type Plan, type Planner } from './plan.ts';
import { lookUpPosts, targetOf, type PostLookup, type Target } from './post-lookup.ts';

type Row = LikeRow | RepostRow;

interface Stored {
  /** Only a like has one. */
  readonly emoji?: string;
}

export function planLikes(batch: Batch): Planner<LikeRow> {
  return async (rows) => {
    const posts = await lookUpPosts(
      batch,
      rows.map(({ post }) => post),
    );
    const likes = await findReactions(batch, 'likes', rows, posts);
    return rows.map((row) => [row, planReaction(batch, row, targetOf(posts, row.post), likes.get(row))]);
  };
}

/** Returns the rows whose reaction exists. */
export function findReactions(
  { services, users }: Batch,
  table: 'likes' | 'reposts',
  rows: readonly Row[],
  posts: PostLookup,
): Promise<Map<Row, Stored>> {
  const columns = table === 'likes' ? `coalesce(emoji, '${heart}') as emoji` : '';
  const select = `select ${columns} from ${live}.${table} where (user_id, post_id) = (one, other) limit 1`;
  return findByPair(services.database, select, rows, ({ user, post }) => [users.get(user)?.userId, posts.existing.get(post)?.postId]);
}

export function planReaction(batch: Batch, row: Row, post: Target | undefined, stored: Stored | undefined): Plan {
  // A plain like is written without an emoji, which nodes of the last release can read.
  const emoji = row.type === 'like' && row.emoji !== (stored?.emoji ?? heart) ? row.emoji : undefined;
  if (row.deleted ? stored === undefined : stored !== undefined && emoji === undefined) return 'unchanged';
  const settled = checkUsers(batch, row, row.user) ?? (row.deleted ? undefined : checkPost(batch, row.post, post));
  if (settled) return settled;
  const { postId, authorId, isRestricted, write: after } = post!;
  if (row.type === 'repost' && isRestricted)
    return {
      code: 'audience-unclear',
      message: `The ${named('post', row.post)} is followers-only or in a channel, so it cannot be reposted. Leave this row out.`,
    };
  const actor = named('user', row.user);
  const fields = { postId, authorId: authorId!, originalTime: originalTimeOf(batch, row), ...(row.deleted && { ends: row.deleted }) };
  // A repost without a date has no place in a timeline.
  const history = batch.asHistory || row.createdAt === undefined;
  const command =
    row.type === 'like'
      ? ({ type: 'MigrateLike', ...fields, ...(emoji && { emoji, ...(stored && { changes: true as const }) }) } as const)
      : ({ type: 'MigrateRepost', ...fields, ...(history && { history }) } as const);
  const order = row.type === 'repost' ? { list: 'timelines', time: row.createdAt ?? 0 } : undefined;
  const writes = [{ userId: batch.users.get(row.user)!.userId, actor, command, after, order }];
  const what = `${row.type} of ${named('post', row.post)} by ${actor}`;
  if (row.deleted) return remaining(what, { writes });
  return stored ? differing(what, ['emoji'], { writes }) : missing(what, { writes });
}

/** The plan for a row whose post does not exist. The reactions to a deleted post went with it. */
export function checkPost({ mode }: Batch, id: string, post: Target | undefined): Plan | undefined {
  if (post && !post.isDeleted) return undefined;
  return post && (post.isPlaceholder || mode !== 'create') ? 'unchanged' : notFound('post', id);
}
