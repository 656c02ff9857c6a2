import type { DomainEvent } from '../../../src/events/event-types.ts';
import { userStreamOf } from '../../../src/events/ids.ts';
import type { Position } from '../../../src/events/position.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { createWriter, handleOf, postIdOf, startTime, type Writer } from './writer.ts';

export const users = 8;
const steps = 600;

export interface History {
  readonly writer: Writer;
  readonly posts: Map<number, { author: number; time: number }>;
  /** Active reposts, keyed by post and reposter. */
  readonly reposts: Map<string, { post: number; by: number; at: number; position: Position }>;
  readonly last: Position;
}

interface Options {
  readonly writer?: Writer;
  readonly onHalf?: () => Promise<void>;
}

/** Writes a random sequence of user interactions, with occasional gaps of many hours. */
export async function writeHistory(seed: number, { writer = createWriter(), onHalf = async () => {} }: Options = {}): Promise<History> {
  const random = seededRandom(seed);
  const pick = (count: number) => Math.floor(random.float() * count);
  for (let user = 0; user < users; user += 1) await writer.register(user);
  const posts: History['posts'] = new Map();
  const reposts: History['reposts'] = new Map();
  const follows = new Set<string>();
  const blocks = new Set<string>();
  let time = startTime + 1_000;
  let last!: Position;
  const append = async (user: number, event: DomainEvent) => (last = await writer.append(userStreamOf(writer.userId(user)), [event], time));
  for (let step = 0; step < steps; step += 1) {
    if (step === steps / 2) await onHalf();
    time += pick(20) === 0 ? 20 * 3_600_000 : 1_000;
    const [user, other] = [pick(users), pick(users)];
    const [id, post] = [...posts][pick(posts.size)] ?? [];
    const otherId = writer.userId(other);
    const about = post && id !== undefined ? { postId: postIdOf(id), authorId: writer.userId(post.author) } : undefined;
    const key = `${id} ${user}`;
    const action = pick(12);
    if (action < 4 || about === undefined) {
      const inReplyTo = about && pick(2) === 0 ? { inReplyTo: about } : {};
      const text = pick(5) === 0 ? `to @${handleOf(other)}` : `post ${step}`;
      await append(user, { type: 'PostCreated', postId: postIdOf(step), text, ...inReplyTo });
      posts.set(step, { author: user, time });
    } else if (action < 6) {
      const position = await append(user, { type: 'PostReposted', ...about });
      if (!reposts.has(key)) reposts.set(key, { post: id!, by: user, at: time, position });
    } else if (action === 6) {
      await append(user, { type: pick(2) === 0 ? 'PostLiked' : 'PostUnliked', ...about });
    } else if (action === 7) {
      await append(user, { type: 'RepostUndone', ...about });
      reposts.delete(key);
    } else if (action === 8 && pick(3) === 0) {
      await append(post!.author, { type: 'PostDeleted', postId: about.postId });
      posts.delete(id!);
      for (const [each, repost] of reposts) if (repost.post === id) reposts.delete(each);
    } else if (user === other) continue;
    else if (action < 11) {
      // Like a real actor, never follow a user who is already followed.
      const pair = `${user} ${other}`;
      await append(user, { type: follows.has(pair) ? 'UserUnfollowed' : 'UserFollowed', followeeId: otherId });
      if (!follows.delete(pair)) follows.add(pair);
    } else {
      const pair = `${user} ${other}`;
      if (pick(3) === 0) await append(user, { type: pick(3) === 0 ? 'UserMuted' : 'UserUnmuted', mutedId: otherId });
      else if (blocks.delete(pair)) await append(user, { type: 'UserUnblocked', blockedId: otherId });
      else if (pick(2) === 0) {
        await append(user, { type: 'UserBlocked', blockedId: otherId });
        blocks.add(pair);
        follows.delete(pair);
      }
    }
  }
  return { writer, posts, reposts, last };
}
