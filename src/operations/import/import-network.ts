import { withWholeThreads } from './archive/threads.ts';
import { createCommandIds, withAuthors } from './authors.ts';
import { checkFiles, type ImportFiles } from './check-files.ts';
import type { ImportContext } from './context.ts';
import { readFollows } from './follows-file.ts';
import { postsPhase } from './import-posts.ts';
import { examplesByReason, type LeftOut, sumByReason } from './left-out.ts';
import { type ImportedPosts, withLinks } from './linked-posts.ts';
import { findEarlierImports } from './personal/earlier-imports.ts';
import { importAccount } from './personal/import-account.ts';
import { importEdits } from './personal/import-edits.ts';
import { importMessages } from './personal/import-messages.ts';
import { importProfile } from './personal/import-profile.ts';
import { importBlocksAndMutes, importFollowing, importMutualFollows } from './personal/import-relations.ts';
import { Tally } from './personal/tally.ts';
import { PictureImport } from './pictures/import-pictures.ts';
import { type PostsFile, readPosts } from './posts-file.ts';
import { type Reaction, readReactions } from './reactions-file.ts';
import { type AbsentUser, createAbsent } from './sending/absent.ts';
import { type Phase, type PhaseResult, runPhase } from './sending/run-phase.ts';
import { wanted } from './sending/send-commands.ts';
import { createUserIds, handleOf } from './users.ts';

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
  /** Posts that the operator should review. */
  readonly warnings?: readonly LeftOut[];
  /** The first items of `leftOut` and `warnings`, by their `what`. */
  readonly examples?: Readonly<Record<string, readonly string[]>>;
  /** Tweets were imported without a restriction, although an archive does not always show that they had one. */
  readonly hasPublicTweets?: true;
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
  const earlier = files.posts?.format === 'archive' ? await findEarlierImports(files.posts, context) : undefined;
  let posts = earlier?.archive ?? files.posts;
  const pictures = files.hasPictures ? new PictureImport(posts!, { ...context, intake: await context.openIntake?.() }) : undefined;
  if (pictures) posts = await pictures.check(readLinked(posts!, new Map()));
  if (posts?.format === 'archive') posts = withWholeThreads(posts);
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
  const tally = new Tally(context);
  const accounts = earlier?.archive.accounts.filter(({ owner }) => !absent.has(owner)) ?? [];
  await importMutualFollows(accounts, request.follows === undefined, tally, context);
  if (files.following) await importFollowing(files.following, tally, context);
  // Blocks come before the posts that they protect.
  for (const account of accounts) await importBlocksAndMutes(account, tally, context);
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
    posted = await send(
      postsPhase(posts, linked, { total: postCount, idOf, commandIdOf, absent, closedAuthors, written: pictures?.written }),
    );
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
  if (posts?.format === 'archive') await importEdits(posts, tally, context);
  for (const account of accounts) {
    await importAccount(account, imported, tally, context);
    await importProfile(account, tally, context);
  }
  if (files.messages.length > 0) await importMessages(files.messages, tally, context);
  const allLeftOut = [...leftOut, ...(pictures?.leftOut ?? []), ...tally.leftOut];
  const warnings = earlier?.warnings ?? [];
  await context.writeReport?.([...warnings, ...allLeftOut]);
  const { follow: personalFollows = 0, ...added } = tally.added;
  return {
    users: users.length - away,
    follows: followed.done + personalFollows,
    posts: posted.done,
    ...(pictures && { pictures: pictures.stored }),
    ...(closedAuthors.size > 0 && { locked: closedAuthors.size }),
    ...(Object.keys(added).length > 0 && { added }),
    reactions: reacted.done,
    knownUsers: registered.known - away,
    repeated: followed.known + posted.known + reacted.known,
    absent: absent.list(),
    leftOut: sumByReason(allLeftOut),
    ...(warnings.length > 0 && { warnings: sumByReason(warnings) }),
    ...(warnings.length + allLeftOut.length > 0 && { examples: examplesByReason([...warnings, ...allLeftOut]) }),
    ...(accounts.some(({ network, locked }) => network === 'twitter' && !locked) && { hasPublicTweets: true }),
    elapsedMs: clock.monotonicMs() - begun,
  };
}

/** Users that are read ahead at once: millions would hold up everybody. */
const batchMax = 4_096;

const nothing: PhaseResult = { done: 0, known: 0 };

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
