import { live } from '../../../src/network/model/sql/live-schema.ts';
import { isDeepStrictEqual } from 'node:util';
import type { PostId } from '../../../src/network/model/values/post-id.ts';
import type { UserId } from '../../../src/events/ids.ts';
import type { Queryable } from '../../../src/projections/postgres/database.ts';
import type { OperationContext } from '../../../src/operations/runtime/context.ts';
import type { Findings } from '../../../src/operations/verify/findings.ts';
import type { NetworkModel } from './network-model.ts';
import { digestOf, digestsOf, type ModelUser } from './model-rows.ts';

// Compares the tables of the network with the model, row by row, in the order of their keys.

const rowsPerStatement = 5_000;

export interface CompareContext extends OperationContext {
  readonly session: Queryable;
  readonly model: NetworkModel;
  readonly findings: Findings;
}

export async function compareUsers({ session, model, findings, report, signal }: CompareContext): Promise<void> {
  const unseen = new Set(model.users.keys());
  let done = 0;
  const columns = 'id, place, created_at, post_count, follower_count, following_count, handle, name, bio, password_hash';
  for await (const row of rowsOf<UserColumns, 'id'>(session, 'users', columns, ['id'], signal)) {
    done += 1;
    if (done % 1_000 === 0) report({ phase: 'users', done, total: model.users.size, unit: 'users' });
    const user = model.users.get(row.id);
    if (user === undefined) findings.addFault('users', `${row.handle} (${row.id}): unexpected, the log has no such user`);
    else if (!unseen.delete(row.id)) findings.addFault('users', `${row.handle} (${row.id}): twice`);
    else compareUser(model, user, row, findings);
  }
  report({ phase: 'users', done, total: done, unit: 'users' });
  for (const id of unseen) findings.addFault('users', `${model.users.get(id)!.handle} (${id}): missing`);
  findings.markChecked('read models', { users: done });
}

function compareUser({ channels }: NetworkModel, user: ModelUser, row: UserColumns, findings: Findings): void {
  const label = `${user.handle} (${user.id})`;
  if (row.handle !== user.handle) findings.addFault('users', `${label}: the handle differs`);
  else if (row.place !== user.place || Number(row.created_at) !== user.createdAt)
    findings.addFault('users', `${label}: the position or time of registration differs`);
  else if (!isDeepStrictEqual(digestsOf(row), user.texts)) findings.addFault('users', `${label}: the name, bio or password differs`);
  const counts = {
    posts: [...user.posts.values()].filter(({ channel }) => channel === null).length,
    followers: user.followers,
    following: [...user.followees.keys()].filter((id) => !channels.has(id)).length,
  };
  const shown = { posts: row.post_count, followers: row.follower_count, following: row.following_count };
  for (const [what, count] of Object.entries(counts)) {
    const actual = shown[what as keyof typeof counts];
    if (Number(actual) !== count) findings.addFault('counts', `${label}: ${actual} ${what}, but the log has ${count}`);
  }
}

export async function compareFollows({ session, model, findings, report, signal }: CompareContext): Promise<void> {
  const unseen = new Set(model.users.keys());
  let follower: UserId | undefined;
  let followees = new Set<UserId>();
  let done = 0;
  const total = [...model.users.values()].reduce((sum, user) => sum + user.followees.size, 0);

  const finish = (id: UserId | undefined) => {
    const expected = id === undefined ? undefined : model.users.get(id)?.followees;
    if (id === undefined || expected === undefined) return;
    unseen.delete(id);
    if (followees.size === expected.size) return;
    for (const followee of expected.keys())
      if (!followees.has(followee)) findings.addFault('follows', `${id} follows ${followee}: missing`);
  };
  const columns = 'follower, followee, place, followed_at';
  for await (const row of rowsOf<FollowColumns, 'follower' | 'followee'>(session, 'follows', columns, ['follower', 'followee'], signal)) {
    if (row.follower !== follower) {
      finish(follower);
      follower = row.follower;
      followees = new Set();
    }
    done += 1;
    if (done % 1_000 === 0) report({ phase: 'follows', done, total, unit: 'follows' });
    const what = `${row.follower} follows ${row.followee}`;
    const expected = model.users.get(row.follower)?.followees.get(row.followee);
    if (followees.has(row.followee)) findings.addFault('follows', `${what}: twice`);
    else if (expected === undefined) findings.addFault('follows', `${what}: unexpected, the log has no such follow`);
    else if (expected.place !== row.place || expected.time !== Number(row.followed_at))
      findings.addFault('follows', `${what}: the position or time differs`);
    if (expected !== undefined) followees.add(row.followee);
  }
  finish(follower);
  report({ phase: 'follows', done, total: done, unit: 'follows' });
  followees = new Set();
  for (const id of [...unseen]) finish(id);
  findings.markChecked('read models', { follows: done });
}

export async function comparePosts({ session, model, findings, report, signal }: CompareContext): Promise<void> {
  const unseen = new Set(model.posts.keys());
  let done = 0;
  const columns = 'id, author_id, place, created_at, in_reply_to, text, reply_count, repost_count, like_count';
  for await (const row of rowsOf<PostColumns, 'id'>(session, 'posts', columns, ['id'], signal)) {
    done += 1;
    if (done % 1_000 === 0) report({ phase: 'posts', done, total: model.posts.size, unit: 'posts' });
    const post = model.posts.get(row.id);
    if (post === undefined) findings.addFault('posts', `${row.id}: unexpected, the log has no such post`);
    else if (!unseen.delete(row.id)) findings.addFault('posts', `${row.id}: twice`);
    else if (post.author !== row.author_id)
      findings.addFault('posts', `${row.id}: the author is ${row.author_id} instead of ${post.author}`);
    else if (post.place !== row.place || post.createdAt !== Number(row.created_at))
      findings.addFault('posts', `${row.id}: the position or time of creation differs`);
    else if (post.inReplyTo !== row.in_reply_to || post.text !== digestOf(row.text))
      findings.addFault('posts', `${row.id}: the text or the parent post differs`);
    else if ([row.reply_count, row.repost_count, row.like_count].join() !== [post.replies, post.reposters.size, post.likes.size].join())
      findings.addFault('counts', `post ${row.id}: the reply, repost or like count differs from the log`);
  }
  report({ phase: 'posts', done, total: done, unit: 'posts' });
  for (const id of unseen) findings.addFault('posts', `${id} by ${model.posts.get(id)!.author}: missing`);
  findings.markChecked('read models', { posts: done });
}

/** All rows of a table in the order of its key. Reads them in pages. */
export async function* rowsOf<Row extends Readonly<Record<Key, string>>, Key extends string>(
  session: Queryable,
  table: string,
  columns: string,
  key: readonly Key[],
  signal: AbortSignal,
): AsyncGenerator<Row> {
  const order = key.join(', ');
  const beyond = `where (${order}) > (${key.map((_, index) => `$${index + 2}`).join(', ')})`;
  // The first page has no lower bound: a row may have the smallest possible id.
  let after: readonly string[] = [];
  for (;;) {
    signal.throwIfAborted();
    const text = `select ${columns} from ${live}.${table} ${after.length > 0 ? beyond : ''} order by ${order} limit $1`;
    const rows = await session.query<Row>({ text, values: [rowsPerStatement, ...after] });
    yield* rows;
    const last = rows.at(-1);
    if (last === undefined) return;
    after = key.map((column) => last[column]);
  }
}

interface UserColumns {
  readonly id: UserId;
  readonly place: string;
  readonly created_at: string;
  readonly post_count: string;
  readonly follower_count: string;
  readonly following_count: string;
  readonly handle: string;
  readonly name: string;
  readonly bio: string;
  readonly password_hash: string;
}

interface FollowColumns {
  readonly follower: UserId;
  readonly followee: UserId;
  readonly place: string;
  readonly followed_at: string;
}

interface PostColumns {
  readonly id: PostId;
  readonly author_id: UserId;
  readonly place: string;
  readonly created_at: string;
  readonly in_reply_to: PostId | null;
  readonly text: string;
  readonly reply_count: string;
  readonly repost_count: string;
  readonly like_count: string;
}
