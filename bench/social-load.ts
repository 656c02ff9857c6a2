import type { CommandRequest } from '../src/actors/command-attempt.ts';
import type { Command } from '../src/actors/decider.ts';
import type { NonEmpty } from '../src/events/event-log.ts';
import type { CommandId, UserId } from '../src/events/ids.ts';
import type { PostId } from '../src/network/model/post-id.ts';
import type { Node } from '../src/node/node.ts';
import { seededRandom } from '../src/platform/random.ts';
import { built } from './built.ts';

export interface SocialSizes {
  readonly likes: number;
  readonly reposts: number;
  readonly replies: number;
}

const usersAtOnce = 32;
const commandsTogether = 32;

/** Lets random users like, repost and answer random posts; some posts get most of it. Returns the ids of posts. */
export async function addSocialLife(node: Node, { likes, reposts, replies }: SocialSizes): Promise<readonly string[]> {
  const { newPostId } = await built('dist/network/model/post-id.js');
  const random = seededRandom(1);
  const { database } = node.readSide!;
  const users = await database.query<{ id: UserId }>({ text: 'select id from network5.users order by place' });
  const posts = await database.query<{ id: PostId; author: UserId }>({
    text: 'select id, author_id as author from network5.posts order by place',
  });
  const byUser = new Map<UserId, CommandRequest[]>();
  const add = (count: number, commandOf: (about: { postId: PostId; authorId: UserId }) => Command) => {
    for (let made = 0; made < count; made += 1) {
      const user = users[Math.floor(random.float() * users.length)]!.id;
      const post = posts[Math.floor(random.float() ** 2 * posts.length)]!;
      const wanted = byUser.get(user) ?? [];
      byUser.set(user, wanted);
      const command = commandOf({ postId: post.id, authorId: post.author });
      wanted.push({ commandId: `social:${command.type}:${made}` as CommandId, clientChose: false, command });
    }
  };
  add(likes, (about) => ({ type: 'LikePost', ...about }));
  add(reposts, (about) => ({ type: 'Repost', ...about }));
  add(replies, (inReplyTo) => ({ type: 'CreatePost', postId: newPostId(node.clock, node.random), text: 'Quite so.', inReplyTo }));

  const waiting = [...byUser];
  const sendSome = async () => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const [user, all] = next;
      for (let from = 0; from < all.length; from += commandsTogether) {
        const answers = await node.commands.sendAll(user, all.slice(from, from + commandsTogether) as unknown as NonEmpty<CommandRequest>);
        const failed = answers.find(({ outcome }) => outcome !== 'accepted');
        if (failed) throw new Error(`a command was not accepted: ${JSON.stringify(failed)}`);
      }
    }
  };
  await Promise.all(Array.from({ length: usersAtOnce }, sendSome));
  return posts.slice(0, 1_000).map(({ id }) => id);
}
