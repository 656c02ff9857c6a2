import type { Wanted } from '../../actors/command-client.ts';
import type { Command } from '../../actors/decider.ts';
import type { CommandId, UserId } from '../../events/ids.ts';
import type { PostId } from '../../network/posts/events.ts';
import { type AbsentUser, createAbsent } from './sending/absent.ts';
import { createCommandIds, withAuthors } from './authors.ts';
import { checkFiles, type ImportFiles } from './check-files.ts';
import type { ImportContext } from './context.ts';
import { readFollows } from './follows-file.ts';
import { type ImportedPosts, type LinkedPost, withLinks } from './linked-posts.ts';
import { importAccount } from './personal/import-account.ts';
import { importEdits } from './personal/import-edits.ts';
import { importMessages } from './personal/import-messages.ts';
import { Tally } from './personal/tally.ts';
import { PictureImport } from './pictures/import-pictures.ts';
import { hasAuthors, hasIds, type LeftOut, type PostsFile, readPosts } from './posts-file.ts';
import { type Reaction, readReactions } from './reactions-file.ts';
import { type Phase, type PhaseResult, runPhase } from './sending/run-phase.ts';
import { createUserIds, type FileUser, handleOf } from './users.ts';

export interface ImportRequest extends ImportFiles {
  /** Of the one password that all of them get, or one that no password fits. */
  readonly passwordHash: string;
  readonly seed: number;
  readonly inFlight: number;
}

export interface ImportSummary {
  readonly users: number;
  readonly follows: number;
  readonly posts: number;
  /** That were stored this time; absent where the posts name none. */
  readonly pictures?: number;
  /** Accounts that are private, since they were so or have posts for followers. */
  readonly locked?: number;
  /** Lists, messages and the like that are new this time. */
  readonly added?: Tally['added'];
  /** Likes and reposts of a file of their own. */
  readonly reactions: number;
  /** Of all those commands, how many had been carried out before. */
  readonly knownUsers: number;
  readonly repeated: number;
  /** Whom the files name, and who was left out with all that concerns them. */
  readonly absent: readonly AbsentUser[];
  /** What the files have besides, and was not imported. */
  readonly leftOut: readonly LeftOut[];
  readonly elapsedMs: number;
}

/**
 * Registers everybody in the files, lets them follow, then post, then like and repost, through the same commands as everybody.
 * All files are checked to the end before the first command is sent. @throws {ImportFileError} @throws {JobFailed}
 */
export async function importNetwork(request: ImportRequest, context: ImportContext): Promise<ImportSummary> {
  const { clock, signal, namespace } = context;
  const begun = clock.monotonicMs();
  let checked = 0;
  const tellChecked = () => context.report({ phase: 'checking the files', done: checked, total: 0, unit: 'rows' });
  tellChecked();
  const files = await checkFiles(request, {
    signal,
    count(rows) {
      checked += rows;
      tellChecked();
    },
  });
  const { follows, population, postCount, reactions, reactionCount, newcomers, closedAuthors, leftOut } = files;
  const readLinked = (file: PostsFile, ids: ImportedPosts) => withLinks(withAuthors(readPosts(file), population, request.seed), ids);
  const pictures = files.hasPictures ? new PictureImport(files.posts!, { ...context, intake: await context.openIntake?.() }) : undefined;
  const posts = pictures ? await pictures.check(readLinked(files.posts!, new Map())) : files.posts;
  const users = newcomers.length === 0 ? population.users : [...population.users, ...newcomers];

  const idOf = createUserIds(namespace);
  const commandIdOf = createCommandIds(namespace);
  const absent = createAbsent();
  const send = <T>(phase: Phase<T>) => runPhase(phase, { ...context, idOf, absent, inFlightMax: request.inFlight });

  const registered = await send({
    name: 'users',
    total: users.length,
    items: inBatches(users),
    userOf: (user) => user,
    wantedOf(user) {
      const handle = handleOf(user);
      const { passwordHash } = request;
      return wanted(commandIdOf('register', handle), { type: 'RegisterUser', handle, name: handle, passwordHash });
    },
    // It changes nothing, and is refused if the user has left since.
    thenAsk: (user) => wanted(commandIdOf('ask', handleOf(user)), { type: 'UpdateProfile' }),
  });
  const away = absent.list().length;
  let followed = nothing;
  if (follows !== undefined)
    followed = await send({
      name: 'follows',
      total: population.follows,
      items: readFollows(follows),
      userOf: ({ follower }) => follower,
      otherOf: ({ followee }) => followee,
      wantedOf: ({ follower, followee }) =>
        wanted(commandIdOf('follow', handleOf(follower), handleOf(followee)), { type: 'FollowUser', followeeId: idOf(followee) }),
    });
  // Otherwise anybody could follow them, and read what was written for others.
  if (closedAuthors.size > 0)
    await send({
      name: 'private accounts',
      total: closedAuthors.size,
      items: inBatches([...closedAuthors]),
      userOf: (user) => user,
      wantedOf: (user) => wanted(commandIdOf('lock', handleOf(user), String(clock.now())), { type: 'ChangeLock', locked: true }),
    });
  const imported: ImportedPosts = new Map();
  let posted = nothing;
  if (posts !== undefined) {
    const read = readLinked(posts, imported);
    const linked = pictures?.store(read, (author) => (absent.has(author) ? undefined : idOf(author))) ?? read;
    const isOrdered = hasAuthors(posts) || hasIds(posts);
    posted = await send<LinkedPost>({
      name: 'posts',
      total: posts.format === 'archive' ? posts.posts.length : postCount,
      // Posts of known authors answer each other: they are begun in the order of the file.
      ...(isOrdered ? { items: oneByOne(linked), aheadMax: 1 } : { items: linked }),
      userOf: ({ author }) => author,
      otherOf: ({ reposted }) => reposted?.author,
      wantedOf(post) {
        // What answers a post that was left out is a post like any other, as where the file does not have it.
        const answered = absent.has(post.answered?.author) ? undefined : post.answered;
        const quote = post.quoted && !absent.has(post.quoted.author) && { postId: post.quoted.postId, authorId: idOf(post.quoted.author) };
        return postCommand(
          { ...post, answered, ...(quote && { details: { ...post.details, quote } }) },
          closedAuthors.has(post.author),
          commandIdOf,
          idOf,
        );
      },
      ...(hasIds(posts) && { inTurn: createTurns() }),
      ...(pictures && { isDone: ({ postId }) => pictures.written.has(postId), isSlow: ({ details }) => details?.media !== undefined }),
    });
  }
  let reacted = nothing;
  if (reactions !== undefined)
    reacted = await send({
      name: 'likes and reposts',
      total: reactionCount,
      items: ofKnownPosts(readReactions(reactions), imported),
      userOf: ({ user }) => user,
      otherOf: ({ about }) => about.author,
      wantedOf({ kind, about: { postId, author } }) {
        const type = kind === 'like' ? 'LikePost' : 'Repost';
        return wanted(commandIdOf(kind, postId), { type, postId, authorId: idOf(author) });
      },
    });
  const tally = new Tally(context);
  if (posts?.format === 'archive' && posts.account && !absent.has(posts.account.owner)) {
    await importEdits(posts, imported, tally, context);
    await importAccount(posts.account, tally, context);
  }
  if (files.messages.length > 0) await importMessages(files.messages, tally, context);
  return {
    users: users.length - away,
    follows: followed.done,
    posts: posted.done,
    ...(pictures && { pictures: pictures.stored }),
    ...(closedAuthors.size > 0 && { locked: closedAuthors.size }),
    ...(Object.keys(tally.added).length > 0 && { added: tally.added }),
    reactions: reacted.done,
    knownUsers: registered.known - away,
    repeated: followed.known + posted.known + reacted.known,
    absent: absent.list(),
    leftOut: summed([...leftOut, ...(pictures?.leftOut ?? []), ...tally.leftOut]),
    elapsedMs: clock.monotonicMs() - begun,
  };
}

function summed(leftOut: readonly LeftOut[]): LeftOut[] {
  const counts = new Map<string, number>();
  for (const { what, count } of leftOut) if (count > 0) counts.set(what, (counts.get(what) ?? 0) + count);
  return [...counts].map(([what, count]) => ({ what, count }));
}

/** Users that are read ahead at once: millions would hold up everybody. */
const batchMax = 4_096;

const nothing: PhaseResult = { done: 0, known: 0 };

/** A post, or the repost of one. What answers a post that the file does not have is a post like any other. */
function postCommand(
  post: LinkedPost,
  saysWhatIsClosed: boolean,
  commandIdOf: ReturnType<typeof createCommandIds>,
  idOf: (user: FileUser) => UserId,
): Wanted {
  const { postId, answered, reposted } = post;
  const content = {
    type: 'CreatePost',
    postId,
    text: post.text,
    ...(post.details && { details: post.details }),
    ...(saysWhatIsClosed && { closed: false }),
  } as const;
  if (reposted !== undefined)
    return wanted(commandIdOf('repost', reposted.postId), { type: 'Repost', postId: reposted.postId, authorId: idOf(reposted.author) });
  // An older Starling has imported the same post without its quote or poll, which is another wish.
  const key = (post.details?.quote ?? post.details?.poll) ? `${postId} whole` : postId;
  if (answered === undefined) return wanted(commandIdOf('post', key), content);
  const inReplyTo = { postId: answered.postId, authorId: idOf(answered.author) };
  return wanted(commandIdOf('answer', key), { ...content, inReplyTo });
}

/** Posts are begun in the order of the file. An answer waits for the end of what it answers, which another actor writes. */
function createTurns(): NonNullable<Phase<LinkedPost>['inTurn']> {
  const underWay = new Map<PostId, Promise<void>>();
  return async (posts, send) => {
    const own = new Set(posts.map(({ postId }) => postId));
    const before = posts.flatMap(({ answered, reposted }) => [answered, reposted].flatMap((post) => post?.postId ?? []));
    const sending = Promise.all(before.flatMap((id) => (own.has(id) ? [] : (underWay.get(id) ?? [])))).then(send);
    for (const id of own) underWay.set(id, sending);
    await sending.finally(() => own.forEach((id) => underWay.delete(id)));
  };
}

async function* ofKnownPosts(batches: AsyncIterable<readonly Reaction[]>, imported: ImportedPosts) {
  for await (const batch of batches)
    yield batch.flatMap((reaction) => {
      const about = imported.get(reaction.post);
      return about === undefined ? [] : [{ ...reaction, about }];
    });
}

async function* inBatches<T>(items: readonly T[]): AsyncGenerator<readonly T[]> {
  for (let from = 0; from < items.length; from += batchMax) yield items.slice(from, from + batchMax);
}

async function* oneByOne<T>(batches: AsyncIterable<readonly T[]>): AsyncGenerator<readonly T[]> {
  for await (const batch of batches) for (const item of batch) yield [item];
}

/** The ids derive from the content, so the log needs no note of commands that changed nothing. */
function wanted(commandId: CommandId, command: Command): Wanted {
  return { commandId, clientChose: false, command };
}
