import type { Command } from '../../../../actors/decider.ts';
import { limits } from '../../../../config/limits.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { MigrationServices } from '../batch.ts';
import { migratedRemoval } from '../commands/posts.ts';
import { sendWrites } from '../send.ts';
import { findReplies, type StoredPost } from './stored-posts.ts';
import { setHolds } from '../holds/store.ts';

type Post = Pick<StoredPost, 'postId' | 'authorId' | 'channelId'>;

// Replies come before the posts that they inherit from, so that repeating a row completes whatever an interruption has left undone.

/** Makes the posts, and the replies that inherit their audience, followers-only. `absent` are parents that Starling does not have. */
export async function restrictThreads(services: MigrationServices, posts: readonly Post[], absent: readonly PostId[] = []): Promise<void> {
  const replies = await findReplies(services, [...posts.map(({ postId }) => postId), ...absent], true);
  await narrow(
    services,
    replies.filter(({ isRestricted }) => !isRestricted),
    'followers',
  );
  await narrow(services, posts, 'followers');
}

/** For an audience that a post cannot get here. A row that Starling accepts restores it. */
export async function removeThreads(services: MigrationServices, posts: readonly Post[], absent: readonly PostId[]): Promise<void> {
  const replies = await findReplies(services, [...posts.map(({ postId }) => postId), ...absent], false);
  // A placeholder takes the channel of its row, so a hold on it would also stop the new replies that belong there.
  await setHolds(services, 'post', new Map((await findReplies(services, absent, false)).map(({ postId }) => [postId, true])));
  for (const some of [replies, posts])
    await sendToAuthors(services, some, ({ postId, channelId }) => ({
      type: 'RemovePost',
      ...migratedRemoval(postId, channelId),
      byOperator: true,
    }));
}

export function narrow(
  services: MigrationServices,
  posts: readonly Post[],
  visibility: 'unlisted' | 'followers' | 'channel',
): Promise<void> {
  return sendToAuthors(services, posts, ({ postId, channelId }) => ({
    type: 'NarrowPost',
    postId,
    visibility,
    ...(channelId && { channelId }),
    byOperator: true,
  }));
}

/** Only a deleted author's actor refuses these commands, and nobody can read that author's posts. */
async function sendToAuthors(services: MigrationServices, posts: readonly Post[], toCommand: (post: Post) => Command): Promise<void> {
  for (let start = 0; start < posts.length; start += limits.migrationRowsMax) {
    const some = posts.slice(start, start + limits.migrationRowsMax);
    await sendWrites(
      services,
      some.map((post) => ({ userId: post.authorId, actor: 'author', command: toCommand(post) })),
    );
    await waitForLogTail(services);
  }
}
