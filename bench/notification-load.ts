import type { Command } from '../src/actors/decider.ts';
import { userIdOf } from '../src/events/ids.ts';
import { shifted } from '../src/events/position.ts';
import { formatCursor } from '../src/gateway/cursors.ts';
import { newPostId } from '../src/network/model/values/post-id.ts';
import type { Node } from '../src/node/node.ts';
import type { AccountKey } from '../src/platform/handle.ts';
import { forEach, handles, sendTo } from './fill.ts';

export interface NotificationSite {
  /** Each has 200 mixed notifications. The star's lie behind the likes of one post. */
  readonly member: string;
  readonly star: string;
  /** A page that starts here has the newest notifications, but is never cached. */
  readonly top: string;
}

const postsPerAuthor = 40;

/** Fills an empty system. */
export async function addNotifications(
  node: Node,
  { likes, texts }: { likes: number; texts: readonly string[] },
): Promise<NotificationSite> {
  const idOf = (handle: AccountKey) => userIdOf(handle, node.log.namespace);
  const send = (handle: AccountKey, command: Command) => sendTo(node, idOf(handle), command);
  const newId = () => newPostId(node.clock, node.random);
  const [fans, [member, star]] = [handles('fan', likes), handles('author', 2)];
  await forEach([...fans, member!, star!], (handle) => send(handle, { type: 'RegisterUser', handle, name: handle, passwordHash: '!' }));

  for (const author of [member!, star!])
    for (let index = 0; index < postsPerAuthor; index += 1) {
      const post = { postId: newId(), authorId: idOf(author) };
      const fan = (offset: number) => fans[(5 * index + offset) % fans.length]!;
      await send(author, { type: 'CreatePost', postId: post.postId, text: texts[index]! });
      for (const offset of [0, 1, 2]) await send(fan(offset), { type: 'LikePost', ...post });
      await send(fan(3), index % 2 ? { type: 'Repost', ...post } : { type: 'FollowUser', followeeId: post.authorId });
      await send(fan(4), { type: 'CreatePost', postId: newId(), text: texts[postsPerAuthor + index]!, inReplyTo: post });
    }
  const viral = { postId: newId(), authorId: idOf(star!) };
  await send(star!, { type: 'CreatePost', postId: viral.postId, text: texts[0]! });
  await forEach(fans, (fan) => send(fan, { type: 'LikePost', ...viral }));
  return { member: member!, star: star!, top: formatCursor('notifications', shifted((await node.log.tail())!.position, 1), viral.postId) };
}
