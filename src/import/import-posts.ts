import type { CommandRequest } from '../actors/command-attempt.ts';
import { limits } from '../config/limits.ts';
import type { UserId } from '../events/ids.ts';
import type { PostId } from '../network/model/values/post-id.ts';
import type { createCommandIds } from './authors.ts';
import type { LinkedPost } from './linked-posts.ts';
import { hasAuthors, hasIds, isHistory, type PostsFile } from './posts-file.ts';
import type { InactiveUsers } from './sending/inactive-users.ts';
import type { Phase } from './sending/run-phase.ts';
import { commandRequest } from './sending/send-commands.ts';
import type { FileUser } from './users.ts';

interface PostsContext {
  readonly total: number;
  readonly longestText: number;
  readonly postLength: number;
  readonly idOf: (user: FileUser) => UserId;
  readonly commandIdOf: ReturnType<typeof createCommandIds>;
  readonly inactiveUsers: InactiveUsers;
  /** The import makes these accounts private, which must not change the visibility that the file gives their posts. */
  readonly privateAuthors: ReadonlyMap<FileUser, unknown>;
  /** Posts with images that an earlier import already created. */
  readonly written: ReadonlySet<PostId> | undefined;
}

/** Half of the maximum NATS message size. */
const messageBytesMax = 512 * 1024;
/** The worst case in JSON. */
const bytesPerCharacter = 6;

/** The phase of an import that sends the posts. */
export function postsPhase(file: PostsFile, posts: AsyncIterable<readonly LinkedPost[]>, context: PostsContext): Phase<LinkedPost> {
  const archive = file.format === 'archive' ? file : undefined;
  // Posts by different authors may reply to each other, so they are sent in file order. A single author's commands are always ordered.
  const isOrdered = (hasAuthors(file) || hasIds(file)) && archive?.accounts.length !== 1;
  const longest = archive?.posts.reduce((length, post) => Math.max(length, lengthOf(post)), 1) ?? context.longestText;
  return {
    name: 'posts',
    total: archive?.posts.length ?? context.total,
    ...(isOrdered ? { items: oneByOne(posts), aheadMax: 1 } : { items: posts }),
    batchSizeMax: Math.max(1, Math.floor(messageBytesMax / (longest * bytesPerCharacter))),
    userOf: ({ author }) => author,
    otherUserOf: ({ reposted }) => reposted?.author,
    toCommand: (post) => postCommand(post, isHistory(file), context),
    isDone: ({ postId, exists }) => exists || context.written?.has(postId) === true,
    isSlow: ({ details }) => details?.media !== undefined,
    ...(hasIds(file) && { afterDependencies: createDependencyOrder() }),
  };
}

/** The characters of a post's text, content warning and alt texts. */
export function lengthOf({ text, details, images = [] }: Partial<Pick<LinkedPost, 'text' | 'details' | 'images'>>): number {
  return [text, details?.contentWarning, ...images.map(({ description }) => description)].reduce(
    (sum, each) => sum + (each?.length ?? 0),
    0,
  );
}

function postCommand(
  post: LinkedPost,
  asHistory: boolean,
  { idOf, commandIdOf, inactiveUsers, privateAuthors, postLength }: PostsContext,
): CommandRequest {
  const { postId, text, reposted, editedAt } = post;
  if (reposted !== undefined)
    return commandRequest(commandIdOf('repost', reposted.postId), {
      type: 'Repost',
      postId: reposted.postId,
      authorId: idOf(reposted.author),
    });
  const [inReplyTo, quote] = [post.parent, post.quoted].map((other) =>
    other && !inactiveUsers.has(other.author) ? { postId: other.postId, authorId: idOf(other.author) } : undefined,
  );
  const details = quote ? { ...post.details, quote } : post.details;
  const content = {
    postId,
    text,
    ...(details && { details }),
    ...(privateAuthors.has(post.author) && { closed: false }),
    ...(inReplyTo && { inReplyTo }),
  };
  if (asHistory) {
    const history = { ...(editedAt && { editedAt }), ...(post.isReply && !inReplyTo && { parentUnavailable: true as const }) };
    return commandRequest(commandIdOf('history', postId), { type: 'ImportPost', ...content, history });
  }
  // An older release imported the same post without its quote or poll, and a command id cannot be reused with other content.
  const key = (quote ?? details?.poll) ? `${postId} whole` : postId;
  return commandRequest(commandIdOf(inReplyTo ? 'answer' : 'post', key), {
    type: 'CreatePost',
    ...content,
    ...(postLength !== limits.postGraphemesMax && { lengthMax: postLength }),
  });
}

/** A post waits until the posts that it refers to are in the log, because other actors write them. */
function createDependencyOrder(): NonNullable<Phase<LinkedPost>['afterDependencies']> {
  const inFlight = new Map<PostId, Promise<void>>();
  return async (posts, send) => {
    const own = new Set(posts.map(({ postId }) => postId));
    const dependencies = posts.flatMap(({ parent, reposted, quoted }) => [parent, reposted, quoted].flatMap((post) => post?.postId ?? []));
    const sending = Promise.all(dependencies.flatMap((id) => (own.has(id) ? [] : (inFlight.get(id) ?? [])))).then(send);
    for (const id of own) inFlight.set(id, sending);
    await sending.finally(() => own.forEach((id) => inFlight.delete(id)));
  };
}

async function* oneByOne<T>(batches: AsyncIterable<readonly T[]>): AsyncGenerator<readonly T[]> {
  for await (const batch of batches) for (const item of batch) yield [item];
}
