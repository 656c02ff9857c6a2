import { randomUUID } from 'node:crypto';
import { live } from '../src/network/model/sql/live-schema.ts';
import type { CommandRequest } from '../src/actors/command-attempt.ts';
import type { Command } from '../src/actors/decider.ts';
import type { NonEmpty } from '../src/events/event-log.ts';
import type { CommandId, UserId } from '../src/events/ids.ts';
import type { PostId } from '../src/network/model/values/post-id.ts';
import type { Node } from '../src/node/node.ts';
import { groupBy } from '../src/platform/group-by.ts';
import { seededRandom } from '../src/platform/random.ts';
import { built } from './built.ts';

export interface SocialSizes {
  readonly likes: number;
  readonly reposts: number;
  readonly replies: number;
}

export type UserCommand = readonly [UserId, Command];

const concurrency = 32;
const batchSize = 32;

/** Adds likes, reposts and replies by random users, skewed toward some posts. Returns the ids of the first 1,000 posts. */
export async function addReactions(node: Node, { likes, reposts, replies }: SocialSizes): Promise<readonly string[]> {
  const { newPostId } = await built('dist/network/model/values/post-id.js');
  const random = seededRandom(1);
  const { database } = node.readSide!;
  const users = await database.query<{ id: UserId }>({ text: `select id from ${live}.users order by place` });
  const posts = await database.query<{ id: PostId; author: UserId }>({
    text: `select id, author_id as author from ${live}.posts order by place`,
  });
  const commands: UserCommand[] = [];
  const add = (count: number, commandOf: (target: { postId: PostId; authorId: UserId }) => Command) => {
    for (let index = 0; index < count; index += 1) {
      const user = users[Math.floor(random.float() * users.length)]!.id;
      const post = posts[Math.floor(random.float() ** 2 * posts.length)]!;
      commands.push([user, commandOf({ postId: post.id, authorId: post.author })]);
    }
  };
  add(likes, (target) => ({ type: 'LikePost', ...target }));
  add(reposts, (target) => ({ type: 'Repost', ...target }));
  add(replies, (inReplyTo) => ({ type: 'CreatePost', postId: newPostId(node.clock, node.random), text: 'Quite so.', inReplyTo }));
  await sendCommands(node, commands);
  return posts.slice(0, 1_000).map(({ id }) => id);
}

/** Keeps the order only among the commands of one user. */
export async function sendCommands(node: Node, commands: readonly UserCommand[]): Promise<void> {
  const waiting = [...groupBy(commands, ([user]) => user)];
  const sendSome = async () => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      const [user, own] = next;
      const all = own.map(([, command]): CommandRequest => ({ commandId: randomUUID() as CommandId, clientChose: false, command }));
      for (let from = 0; from < all.length; from += batchSize) {
        const results = await node.commands.sendAll(user, all.slice(from, from + batchSize) as unknown as NonEmpty<CommandRequest>);
        const failed = results.find(({ outcome }) => outcome !== 'accepted');
        if (failed) throw new Error(`a command was not accepted: ${JSON.stringify(failed)}`);
      }
    }
  };
  await Promise.all(Array.from({ length: concurrency }, sendSome));
}
