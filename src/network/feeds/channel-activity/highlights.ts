import { limits } from '../../../config/limits.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { comparePositions } from '../../../events/position.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { findPosts } from '../../content/posts/queries.ts';
import type { MutedWords } from '../../graph/filters/muted-words.ts';
import { findRules } from '../../graph/filters/queries.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { managesChannelOf } from '../../visibility/sql.ts';
import { omitMutedWords } from './muted-words.ts';
import { findUnreadPosts } from './queries.ts';
import { findThreadsWithUnreadReplies } from './thread-queries.ts';

export interface HighlightPorts {
  readonly database: Queryable;
  readonly logId: LogId;
  readonly mutedWords: Pick<MutedWords, 'match'>;
}

interface Scope {
  readonly channels: readonly UserId[];
  /** A packed position. */
  readonly after: number;
  readonly perThread: number;
}

/**
 * The unread posts and replies, for a message that has room for only a few. Those of managers come first. Then the
 * threads take turns, newest first, and each continues from where the member left it.
 */
export async function findHighlights(ports: HighlightPorts, user: UserId, { channels, after, perThread }: Scope): Promise<PostRow[]> {
  const { database, logId } = ports;
  const firstPosts = (await findUnreadPosts(database, user, channels, after)).flatMap(({ postIds }) => postIds.map((id) => [id]));
  const threads = await findThreadsWithUnreadReplies(database, user, channels, limits.threadRepliesExaminedMax, after);
  const lists = [...firstPosts, ...threads.map(({ postIds }) => postIds.toReversed())];
  const byManagers = await findPostsOfManagers(database, lists.flat());
  const managersFirst = (one: PostId, other: PostId) => Number(byManagers.has(other)) - Number(byManagers.has(one));
  const shortened = lists.map((ids) => ({ postIds: ids.toSorted(managersFirst).slice(0, perThread) }));
  const shown = await omitMutedWords(ports, user, await findRules(database, user), shortened);
  const turns = new Map(shown.flatMap(({ postIds }) => postIds.map((id, turn) => [id, turn] as const)));
  const lookups = [...turns.keys()].map((id) => ({ id, viewer: user }));
  return (await findPosts(database, logId, lookups))
    .filter((post) => post !== null)
    .toSorted(
      (one, other) =>
        managersFirst(one.id, other.id) || turns.get(one.id)! - turns.get(other.id)! || comparePositions(other.position, one.position),
    );
}

export async function findPostsOfManagers(db: Queryable, ids: readonly PostId[]): Promise<Set<PostId>> {
  const found = await db.query<{ id: PostId }>({
    text: `select wanted.id from unnest($1::uuid[]) wanted (id)
      where (select ${managesChannelOf('posts.author_id', 'posts')} from ${live}.posts where posts.id = wanted.id)`,
    values: [plainArray(ids)],
  });
  return new Set(found.map(({ id }) => id));
}
