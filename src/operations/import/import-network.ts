import { repairThreads } from './archive/threads.ts';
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
import { ImageImport } from './images/import-images.ts';
import { type PostsFile, readPosts } from './posts-file.ts';
import { type Reaction, readReactions } from './reactions-file.ts';
import { type InactiveUser, createInactiveUsers } from './sending/inactive-users.ts';
import { type Phase, type PhaseResult, runPhase } from './sending/run-phase.ts';
import { commandRequest } from './sending/send-commands.ts';
import { createUserIds, handleOf } from './users.ts';

export interface ImportRequest extends ImportFiles {
  /** The hash of the password that all imported users get, or a value that matches no password. */
  readonly passwordHash: string;
  readonly seed: number;
  readonly inFlight: number;
}

export interface ImportSummary {
  readonly users: number;
  readonly follows: number;
  readonly posts: number;
  /** Images stored by this run. Omitted if the posts have none. */
  readonly pictures?: number;
  /** Accounts made private, because they were private before or have followers-only posts. */
  readonly locked?: number;
  /** Lists, messages and other items added by this run. */
  readonly added?: Tally['added'];
  /** Likes and reposts from the reactions file. */
  readonly reactions: number;
  /** Users who already existed. `repeated` counts the follows, posts and reactions that already existed. */
  readonly knownUsers: number;
  readonly repeated: number;
  /** Suspended or deleted users. Everything that involves them was skipped. */
  readonly absent: readonly InactiveUser[];
  /** Other content that was not imported. */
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
 * Imports users, follows, posts and reactions, in that order, using ordinary commands. All files are fully validated before the first
 * command is sent. @throws {ImportFileError} @throws {JobFailed}
 */
export async function importNetwork(request: ImportRequest, context: ImportContext): Promise<ImportSummary> {
  const { clock, signal, namespace } = context;
  const startedAt = clock.monotonicMs();
  let checked = 0;
  const reportChecked = () => context.report({ phase: 'checking the files', done: checked, total: 0, unit: 'rows' });
  reportChecked();
  const files = await checkFiles(request, {
    signal,
    count(rows) {
      checked += rows;
      reportChecked();
    },
  });
  const { follows, population, postCount, reactions, reactionCount, newcomers, privateAuthors, leftOut } = files;
  const readLinked = (file: PostsFile, ids: ImportedPosts) => withLinks(withAuthors(readPosts(file), population, request.seed), ids);
  const earlier = files.posts?.format === 'archive' ? await findEarlierImports(files.posts, context) : undefined;
  let posts = earlier?.archive ?? files.posts;
  const images = files.hasImages ? new ImageImport(posts!, { ...context, intake: await context.openIntake?.() }) : undefined;
  if (images) posts = await images.check(readLinked(posts!, new Map()));
  if (posts?.format === 'archive') posts = repairThreads(posts);
  const users = newcomers.length === 0 ? population.users : [...population.users, ...newcomers];

  const idOf = createUserIds(namespace);
  const commandIdOf = createCommandIds(namespace);
  const absent = createInactiveUsers();
  const send = <T>(phase: Phase<T>) => runPhase(phase, { ...context, idOf, absent, inFlightMax: request.inFlight });

  const registered = await send({
    name: 'users',
    total: users.length,
    items: inBatches(users),
    userOf: (user) => user,
    commandOf(user) {
      const handle = handleOf(user);
      const { passwordHash } = request;
      return commandRequest(commandIdOf('register', handle), { type: 'RegisterUser', handle, name: handle, passwordHash });
    },
    // This no-op command is rejected if the user has since been suspended or deleted.
    statusProbe: (user) => commandRequest(commandIdOf('ask', handleOf(user)), { type: 'UpdateProfile' }),
  });
  const inactiveCount = absent.list().length;
  let followed = emptyResult;
  if (follows !== undefined)
    followed = await send({
      name: 'follows',
      total: population.follows,
      items: readFollows(follows),
      userOf: ({ follower }) => follower,
      otherOf: ({ followee }) => followee,
      commandOf: ({ follower, followee }) =>
        commandRequest(commandIdOf('follow', handleOf(follower), handleOf(followee)), { type: 'FollowUser', followeeId: idOf(followee) }),
    });
  const tally = new Tally(context);
  const accounts = earlier?.archive.accounts.filter(({ owner }) => !absent.has(owner)) ?? [];
  await importMutualFollows(accounts, request.follows === undefined, tally, context);
  if (files.following) await importFollowing(files.following, tally, context);
  // Blocks come before the posts that they protect.
  for (const account of accounts) await importBlocksAndMutes(account, tally, context);
  // Otherwise anyone could follow these users and read their followers-only posts.
  if (privateAuthors.size > 0)
    await send({
      name: 'private accounts',
      total: privateAuthors.size,
      items: inBatches([...privateAuthors]),
      userOf: (user) => user,
      commandOf: (user) => commandRequest(commandIdOf('lock', handleOf(user), String(clock.now())), { type: 'ChangeLock', locked: true }),
    });
  const imported: ImportedPosts = new Map();
  let posted = emptyResult;
  if (posts !== undefined) {
    const read = readLinked(posts, imported);
    const linked = images?.store(read, (author) => (absent.has(author) ? undefined : idOf(author))) ?? read;
    posted = await send(
      postsPhase(posts, linked, { total: postCount, idOf, commandIdOf, absent, privateAuthors, written: images?.written }),
    );
  }
  let reacted = emptyResult;
  if (reactions !== undefined)
    reacted = await send({
      name: 'likes and reposts',
      total: reactionCount,
      items: reactionsToKnownPosts(readReactions(reactions), imported),
      userOf: ({ user }) => user,
      otherOf: ({ about }) => about.author,
      commandOf({ kind, about: { postId, author } }) {
        const type = kind === 'like' ? 'LikePost' : 'Repost';
        return commandRequest(commandIdOf(kind, postId), { type, postId, authorId: idOf(author) });
      },
    });
  if (posts?.format === 'archive') await importEdits(posts, tally, context);
  for (const account of accounts) {
    await importAccount(account, imported, tally, context);
    await importProfile(account, tally, context);
  }
  if (files.messages.length > 0) await importMessages(files.messages, tally, context);
  const allLeftOut = [...leftOut, ...(images?.leftOut ?? []), ...tally.leftOut];
  const warnings = earlier?.warnings ?? [];
  await context.writeReport?.([...warnings, ...allLeftOut]);
  const { follow: personalFollows = 0, ...added } = tally.added;
  return {
    users: users.length - inactiveCount,
    follows: followed.done + personalFollows,
    posts: posted.done,
    ...(images && { pictures: images.stored }),
    ...(privateAuthors.size > 0 && { locked: privateAuthors.size }),
    ...(Object.keys(added).length > 0 && { added }),
    reactions: reacted.done,
    knownUsers: registered.known - inactiveCount,
    repeated: followed.known + posted.known + reacted.known,
    absent: absent.list(),
    leftOut: sumByReason(allLeftOut),
    ...(warnings.length > 0 && { warnings: sumByReason(warnings) }),
    ...(warnings.length + allLeftOut.length > 0 && { examples: examplesByReason([...warnings, ...allLeftOut]) }),
    ...(accounts.some(({ network, locked }) => network === 'twitter' && !locked) && { hasPublicTweets: true }),
    elapsedMs: clock.monotonicMs() - startedAt,
  };
}

/** Users are queued in batches, because queuing millions at once would block the event loop. */
const batchMax = 4_096;

const emptyResult: PhaseResult = { done: 0, known: 0 };

async function* reactionsToKnownPosts(batches: AsyncIterable<readonly Reaction[]>, imported: ImportedPosts) {
  for await (const batch of batches)
    yield batch.flatMap((reaction) => {
      const about = imported.get(reaction.post);
      return about === undefined ? [] : [{ ...reaction, about }];
    });
}

async function* inBatches<T>(items: readonly T[]): AsyncGenerator<readonly T[]> {
  for (let from = 0; from < items.length; from += batchMax) yield items.slice(from, from + batchMax);
}
