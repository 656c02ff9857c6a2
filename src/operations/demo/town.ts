import type { Command } from '../../actors/decider.ts';
import { newTimedId, parseHandle, userIdOf } from '../../events/ids.ts';
import type { UserId } from '../../events/ids.ts';
import { isPublicOrUnlisted } from '../../network/content/posts/details.ts';
import type { PostDetails } from '../../network/content/posts/details.ts';
import type { PostId } from '../../network/model/post-id.ts';
import type { Node } from '../../node/node.ts';
import type { Random } from '../../platform/random.ts';
import { entitiesOf } from '../../text/entities.ts';
import { handles } from './people.ts';
import type { Person } from './people.ts';
import type { Talk } from './talks.ts';

/** Posts that the people react to: the newest ones. */
const recentPostsMax = 150;

/** The parts of a node that the demo needs. */
export type DemoNode = Pick<Node, 'log' | 'commands' | 'clock' | 'random'>;

export interface Said {
  readonly post: { readonly postId: PostId; readonly authorId: UserId };
  /** Who is told of its answers. */
  readonly inTalk: readonly UserId[];
}

export type Town = ReturnType<typeof createTown>;

/** What the people of the demo can do. They act through commands, like everybody else. `random` decides who does what. */
export function createTown(node: DemoNode, random: Random, signal: AbortSignal) {
  const recent: Said['post'][] = [];
  const idOf = (handle: string) => userIdOf(parseHandle(handle)!, node.log.namespace);
  const newId = () => newTimedId(node.clock, node.random);
  const anybody = () => handles[Math.floor(random.float() * handles.length)]!;

  /** False if it is rejected: a visitor may have done anything with the account. */
  async function send(handle: string, command: Command): Promise<boolean> {
    signal.throwIfAborted();
    const { outcome } = (await node.commands.send(idOf(handle), command)).answer;
    if (outcome !== 'accepted' && outcome !== 'rejected') throw new Error(`a command was answered "${outcome}"`);
    return outcome === 'accepted';
  }

  async function say(
    by: Person,
    text: string,
    { parent, ...given }: PostDetails & { readonly parent?: Said | undefined } = {},
  ): Promise<Said> {
    const post = { postId: newId() as PostId, authorId: idOf(by) };
    const named = [post.authorId, ...(parent ? [parent.post.authorId] : []), ...entitiesOf(text).handles.map(idOf)];
    const to = parent?.inTalk.filter((id) => !named.includes(id)) ?? [];
    const details = { language: 'en', ...given, ...(to.length > 0 && { to }) };
    const content = { text, details, closed: !isPublicOrUnlisted(details), ...(parent && { inReplyTo: parent.post }) };
    if (!(await send(by, { type: 'CreatePost', postId: post.postId, ...content }))) throw new Error(`${by} could not post`);
    if (isPublicOrUnlisted(details) && recent.unshift(post) > recentPostsMax) recent.pop();
    return { post, inTalk: [...new Set([...named, ...to])] };
  }

  return {
    clock: node.clock,
    idOf,
    newId,
    anybody,
    send,
    say,
    follow: (follower: string, followee: Person) => send(follower, { type: 'FollowUser', followeeId: idOf(followee) }),

    async talk({ language, lines }: Talk, beforeLine?: () => Promise<void>): Promise<void> {
      let parent: Said | undefined;
      for (const [by, text] of lines) {
        await beforeLine?.();
        parent = await say(by, text, { language, parent });
      }
    },

    /** Somebody does it with a post, most likely a new one. */
    async react(type: 'LikePost' | 'Repost'): Promise<void> {
      const [by, post] = [anybody(), recent[Math.floor(random.float() ** 2 * recent.length)]];
      if (post !== undefined && post.authorId !== idOf(by)) await send(by, { type, ...post });
    },
  };
}
