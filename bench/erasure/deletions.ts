import { randomUUID } from 'node:crypto';
import type { Command } from '../../src/actors/decider.ts';
import type { CommandId, UserId } from '../../src/events/ids.ts';
import { live } from '../../src/network/model/sql/live-schema.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import { isInactive } from '../../src/network/visibility/accounts-sql.ts';
import type { Node } from '../../src/node/node.ts';
import { built } from '../built.ts';

/** Words to search the files for. */
export const markers = { deleted: 'qzxdeletedmarkerxzq', kept: 'qzxkeptmarkerxzq' } as const;

const shares = { posts: 0.01, accounts: 0.001 };
const concurrency = 32;

/** Deletes a share of the posts and accounts, and plants the markers. Returns the number of posts that must be erased at least. */
export async function deleteContent(node: Node, caughtUp: () => Promise<void>): Promise<number> {
  const { newPostId } = await built('dist/network/model/values/post-id.js');
  const { withoutTimeouts } = await built('dist/projections/postgres/database.js');
  const { database } = node.readSide!;

  async function send(user: UserId, command: Command & Record<string, unknown>): Promise<void> {
    const [result] = await node.commands.sendAll(user, [{ commandId: randomUUID() as CommandId, clientChose: false, command }]);
    if (result!.outcome !== 'accepted') throw new Error(`${command.type} was not accepted: ${JSON.stringify(result)}`);
  }

  async function createPost(user: UserId, text: string): Promise<PostId> {
    const postId = newPostId(node.clock, node.random);
    await send(user, { type: 'CreatePost', postId, text });
    return postId;
  }

  const sample = (rows: string, share: number) =>
    `with candidates as (${rows}) select * from candidates order by md5(place::text) limit (select ceil(count(*) * ${share}) from candidates)`;
  const posts = await database.query<{ id: PostId; author: UserId }>({
    text: sample(`select id, place, author_id as author from ${live}.posts where not ${isInactive('posts.author_id')}`, shares.posts),
  });
  const { author: survivor } = posts[0]!;
  const accounts = await database.query<{ id: UserId }>({
    text: sample(`select id, place from ${live}.users where id <> $1 and not ${isInactive('users.id')}`, shares.accounts),
    values: [survivor],
  });

  await createPost(survivor, markers.kept);
  const doomed = [...posts, { id: await createPost(survivor, markers.deleted), author: survivor }];
  for (const { id } of accounts) await createPost(id, markers.deleted);
  // The markers must reach PostgreSQL's files before they are deleted.
  await caughtUp();
  await withoutTimeouts(database).query({ text: 'checkpoint' });

  for (let from = 0; from < doomed.length; from += concurrency)
    await Promise.all(
      doomed.slice(from, from + concurrency).map(({ id, author }) => send(author, { type: 'DeletePost', postId: id, authorId: author })),
    );
  for (const { id } of accounts) await send(id, { type: 'DeleteAccount' });
  await caughtUp();
  return doomed.length + accounts.length;
}
