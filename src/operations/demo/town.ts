import type { Command } from '../../actors/decider.ts';
import { newTimedId, parseAccountKey, userIdOf, type UserId } from '../../events/ids.ts';
import { isPublicOrUnlisted, type PostDetails } from '../../network/content/posts/details.ts';
import { deriveChannelId } from '../../network/model/values/channel.ts';
import type { PostId } from '../../network/model/values/post-id.ts';
import type { Node } from '../../node/node.ts';
import type { Random } from '../../platform/random.ts';
import { extractEntities } from '../../text/entities.ts';
import { handles, type Person } from './people.ts';
import type { Thread } from './threads.ts';

/** Demo users react only to this many of the newest posts. */
const recentPostsMax = 150;

/** The parts of a node that the demo needs. */
export type DemoNode = Pick<Node, 'log' | 'commands' | 'clock' | 'random'>;

export interface PublishedPost {
  readonly post: { readonly postId: PostId; readonly authorId: UserId };
  /** The users who are notified about replies to this post. */
  readonly participants: readonly UserId[];
}

export type Town = ReturnType<typeof createTown>;

/** The actions of demo users, sent as ordinary commands. `random` chooses who does what. */
export function createTown(node: DemoNode, random: Random, signal: AbortSignal) {
  const recent: PublishedPost['post'][] = [];
  const idOf = (handle: string) => userIdOf(parseAccountKey(handle)!, node.log.namespace);
  const newId = () => newTimedId(node.clock, node.random);
  const anybody = () => handles[Math.floor(random.float() * handles.length)]!;

  /** Returns false if the command is rejected, which is expected because visitors can change demo accounts. */
  async function sendTo(id: UserId, command: Command): Promise<boolean> {
    signal.throwIfAborted();
    const { outcome } = (await node.commands.send(id, command)).reply;
    if (outcome !== 'accepted' && outcome !== 'rejected') throw new Error(`a command failed with the outcome "${outcome}"`);
    return outcome === 'accepted';
  }

  const send = (handle: string, command: Command) => sendTo(idOf(handle), command);

  async function say(
    actor: Person,
    text: string,
    { parent, channel, ...overrides }: PostDetails & { readonly parent?: PublishedPost | undefined } = {},
  ): Promise<PublishedPost> {
    const post = { postId: newId() as PostId, authorId: idOf(actor) };
    const alreadyNotified = [post.authorId, ...(parent ? [parent.post.authorId] : []), ...extractEntities(text).handles.map(idOf)];
    const to = parent?.participants.filter((id) => !alreadyNotified.includes(id)) ?? [];
    const details = { language: 'en', ...overrides, ...(to.length > 0 && { to }) };
    const content = {
      text,
      details,
      closed: !isPublicOrUnlisted(details),
      ...(parent && { inReplyTo: parent.post }),
      ...(channel && { channel }),
    };
    if (!(await send(actor, { type: 'CreatePost', postId: post.postId, ...content }))) throw new Error(`${actor} could not post`);
    if (isPublicOrUnlisted(details) && !channel && recent.unshift(post) > recentPostsMax) recent.pop();
    return { post, participants: [...new Set([...alreadyNotified, ...to])] };
  }

  return {
    clock: node.clock,
    idOf,
    newId,
    anybody,
    send,
    sendTo,
    channelIdOf: (name: string) => deriveChannelId(`demo ${name}`, node.log.namespace),
    say,
    follow: (follower: string, followee: Person) => send(follower, { type: 'FollowUser', followeeId: idOf(followee) }),

    async postThread({ language, lines }: Thread, beforeLine?: () => Promise<void>): Promise<void> {
      let parent: PublishedPost | undefined;
      for (const [actor, text] of lines) {
        await beforeLine?.();
        parent = await say(actor, text, { language, parent });
      }
    },

    /** Makes a random user like or repost a post, favoring newer posts. */
    async react(type: 'LikePost' | 'Repost'): Promise<void> {
      const [actor, post] = [anybody(), recent[Math.floor(random.float() ** 2 * recent.length)]];
      // Most likes are plain.
      const emoji = ['👍', '😂', '🎉'][Math.floor(random.float() * 10)];
      if (post !== undefined && post.authorId !== idOf(actor))
        await send(actor, { type, ...post, ...(type === 'LikePost' && emoji && { emoji }) });
    },
  };
}
