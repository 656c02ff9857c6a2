import type { UserId } from '../../src/events/ids.ts';
import { newPostId, type PostId } from '../../src/network/model/values/post-id.ts';
import type { Node } from '../../src/node/node.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { Audience, pick, pickSkewed } from './audience.ts';
import { sendCommands, type UserCommand } from './send-commands.ts';
import { readSiteData, type SiteData } from './site-data.ts';

export interface HistorySizes {
  readonly likes: number;
  readonly reposts: number;
  readonly replies: number;
}

const repliesPerThread = 5;

/** A reply can only address a post of an earlier wave, so this is also the greatest depth of a thread. */
const waves = 5;

/** Adds the replies, reposts and likes that the regulars made before the measurement. Returns the resulting data. */
export async function addHistory(node: Node, sizes: HistorySizes, caughtUp: () => Promise<void>): Promise<SiteData> {
  const read = () => caughtUp().then(() => readSiteData(node));
  const random = seededRandom(2);
  const data = await read();
  const audience = new Audience(data);
  const activeUser = () => audience.activeUser(random).id as UserId;
  const shownPost = () => {
    const { id, author } = audience.shownPost(random);
    return { postId: id as PostId, authorId: author as UserId };
  };

  const threads = times(sizes.replies / repliesPerThread, () => [shownPost()]);
  for (let wave = 0; wave < waves; wave++) {
    const targets = times(sizes.replies / waves, () => pickSkewed(threads, random)).map(
      (thread) => [thread, pick(thread, random)] as const,
    );
    const replies = targets.map(([thread, inReplyTo]): UserCommand => {
      const [authorId, postId] = [activeUser(), newPostId(node.clock, node.random)];
      thread.push({ postId, authorId });
      return [authorId, { type: 'CreatePost', postId, text: pick(data.posts, random).text, inReplyTo }];
    });
    const reactions = (type: 'LikePost' | 'Repost', count: number) =>
      times(count / waves, (): UserCommand => [activeUser(), { type, ...shownPost() }]);
    await sendCommands(node, [...replies, ...reactions('Repost', sizes.reposts), ...reactions('LikePost', sizes.likes)]);
  }
  return read();
}

const times = <Item>(count: number, create: () => Item): Item[] => Array.from({ length: Math.ceil(count) }, create);
