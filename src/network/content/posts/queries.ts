import type { PostId } from '../../model/post-id.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import { placeText, positionOrNull } from '../../../events/position.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { CountsOfPost, PostColumns, PostCountColumns, PostRow, UserColumns, UserCountColumns, UserRow } from '../../model/rows.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { isInactive, isBlocked, isLimited } from '../../visibility/accounts-sql.ts';
import {
  postColumns,
  postCountColumns,
  postCounts,
  postRow,
  userColumns,
  userCountColumns,
  userCounts,
  userRow,
} from '../../model/rows.ts';
import { live } from '../../model/live-schema.ts';
import { maySee } from '../../visibility/sql.ts';
import { sharedStatement } from '../../model/shared-statement.ts';
import type { WantedPost } from '../../model/viewer-state.ts';

function forNobody(ids: readonly PostId[]): WantedPost[] {
  return ids.map((id) => ({ id, viewer: null }));
}

export interface PostsAsOf {
  readonly position: Position | null;
  readonly posts: readonly (PostRow | null)[];
}

/**
 * With their authors, in the order asked for, and with the position that they were read at. Null for what is not there, or what its viewer
 * may not see.
 */
export function findPosts(session: Session, logId: LogId, wanted: readonly WantedPost[]): Promise<PostsAsOf> {
  return readPosts(session, logId, wanted, { name: 'posts', where: whereShown });
}

const whereShown = `where ${maySee('wanted.viewer', 'post')}`;

/** For many viewers at once, so closed ones too. Those of limited accounts are marked. */
export function findPostsToPush(session: Session, logId: LogId, ids: readonly PostId[]): Promise<PostsAsOf> {
  const [where, limited] = [`where not ${isInactive('post.author_id')}`, isLimited('post.author_id')];
  return readPosts(session, logId, forNobody(ids), { name: 'posts-to-push', where, limited });
}

/** Also those of authors who are suspended. */
export function findPostsOfAll(session: Session, logId: LogId, ids: readonly PostId[]): Promise<PostsAsOf> {
  return readPosts(session, logId, forNobody(ids), { name: 'posts-of-all', where: '' });
}

async function readPosts(
  session: Session,
  logId: LogId,
  wanted: readonly WantedPost[],
  { name, where, limited = 'false' }: { readonly name: string; readonly where: string; readonly limited?: string },
): Promise<PostsAsOf> {
  const found = await session.query<{ read_at: string | null } & (({ number: string; limited: boolean } & PostColumns) | { number: null })>(
    {
      name,
      text: `
      select always.read_at, rows.*
      from (select (select place from starling.checkpoints where projection = '${live}') as read_at) always
      left join (
        select wanted.number, ${limited} as limited, ${postColumns}
        from unnest($1::uuid[], $2::uuid[]) with ordinality as wanted (id, viewer, number)
        join ${live}.posts post on post.id = wanted.id join ${live}.users on users.id = post.author_id ${where}
      ) rows on true`,
      values: [plainArray(wanted.map(({ id }) => id)), plainArray(wanted.map(({ viewer }) => viewer))],
    },
  );
  const posts = wanted.map((): PostRow | null => null);
  for (const columns of found) {
    if (columns.number === null) continue;
    const row = postRow(logId, columns);
    posts[Number(columns.number) - 1] = columns.limited ? { ...row, limited: true } : row;
  }
  return { position: positionOrNull(logId, found[0]?.read_at ?? null), posts };
}

export async function findPostCounts(session: Session, ids: readonly PostId[]): Promise<ReadonlyMap<PostId, CountsOfPost>> {
  const found = await session.query<PostCountColumns & UserCountColumns & { id: PostId }>({
    name: 'post-counts',
    text: `select post.id, ${postCountColumns}, ${userCountColumns}
      from ${live}.posts post join ${live}.users on users.id = post.author_id where post.id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(found.map((columns) => [columns.id, { post: postCounts(columns), author: userCounts(columns) }]));
}

/** The post that was created there, whoever may see it. */
export async function findPostIdAt(session: Session, position: Position): Promise<PostId | null> {
  const [found] = await session.query<{ id: PostId }>({
    name: 'post-at',
    text: `select id from ${live}.posts where place = $1`,
    values: [placeText(position)],
  });
  return found?.id ?? null;
}

/** The users whom each post mentions, in the order of the text, without those whom a block hides from the viewer. */
export async function findMentions(session: Session, viewer: UserId | null, posts: readonly PostId[]): Promise<UserRow[][]> {
  const found = await readMentions(session, { viewer, posts });
  const byPost = posts.map((): UserRow[] => []);
  for (const columns of found) byPost[Number(columns.number) - 1]!.push(userRow(columns));
  return byPost;
}

const readMentions = sharedStatement<UserColumns & { number: string }, 'posts'>(
  'mentions',
  ['posts'],
  `select post.number, ${userColumns} from unnest(asked.posts::uuid[]) with ordinality as post (id, number)
    join ${live}.mentions on mentions.post_id = post.id join ${live}.users on users.handle = mentions.handle
    where not ${isBlocked('asked.viewer', 'users.id')}
    order by post.number, mentions.number`,
);
