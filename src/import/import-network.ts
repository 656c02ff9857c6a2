import { hash } from 'node:crypto';
import { limits } from '../config/limits.ts';
import { repairThreads } from './archive/threads.ts';
import { createCommandIds, withAuthors } from './authors.ts';
import { type CheckedFiles, checkFiles, type ImportFiles } from './check-files.ts';
import type { ImportContext } from './context.ts';
import { readFollows } from './follows-file.ts';
import { postsPhase } from './import-posts.ts';
import { examplesByReason, type Skipped, skippedItem, sumByReason } from './skipped.ts';
import { type ImportedPosts, withLinks } from './linked-posts.ts';
import { findEarlierImports, findSettledOwners } from './personal/earlier-imports.ts';
import { importAccount } from './personal/import-account.ts';
import { importEdits } from './personal/import-edits.ts';
import { importMessages } from './personal/import-messages.ts';
import { importProfile } from './personal/import-profile.ts';
import { importBlocksAndMutes, importFollowing, importFollowsAmongArchives } from './personal/import-relations.ts';
import { ItemImporter } from './personal/item-importer.ts';
import { ImageImport } from './images/import-images.ts';
import { hasAuthors, type Post, type PostsFile, readPosts } from './posts-file.ts';
import { findNowPrivatePosts } from './private-rows.ts';
import { type Reaction, readReactions } from './reactions-file.ts';
import { type InactiveUser, createInactiveUsers } from './sending/inactive-users.ts';
import { type Phase, type PhaseResult, runPhase } from './sending/run-phase.ts';
import { commandRequest } from './sending/send-commands.ts';
import { handleOf } from './users.ts';
import type { Ignored } from './columns/ignored.ts';
import { ImportFailed } from './import-failed.ts';
import { createAccounts } from './people/accounts.ts';
import { digestOfTables } from './people/file-origins.ts';
import { withMentions } from './people/mentions.ts';
import { Names, type NamedContext } from './people/names.ts';
import { planGeneratedKeys, unavailable } from './people/new-accounts.ts';
import { planUsers, type UsersPlan } from './people/plan-users.ts';
import { prepareRegistrations, recordOrigins } from './people/register.ts';
import { narrowEarlierPosts, narrowPost } from './narrow-posts.ts';
import { withRedatedIds } from './redated-posts.ts';
import type { CheckContext } from './user-index.ts';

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
  readonly added?: ItemImporter['added'];
  /** Likes and reposts from the reactions file. */
  readonly reactions: number;
  /** Users who already existed. `repeated` counts the follows, posts and reactions that already existed. */
  readonly knownUsers: number;
  readonly repeated: number;
  /** Suspended or deleted users. Everything that involves them was skipped. */
  readonly absent: readonly InactiveUser[];
  /** Other content that was not imported. */
  readonly leftOut: readonly Skipped[];
  /** The columns and files that were not read. */
  readonly ignored?: readonly Ignored[];
  /** Posts for all members of a members-only site, which became followers-only. */
  readonly narrowed?: number;
  /** Posts that the operator should review. */
  readonly warnings?: readonly Skipped[];
  /** The first items of `leftOut` and `warnings`, by their `what`. */
  readonly examples?: Readonly<Record<string, readonly string[]>>;
  /** Tweets that became followers-only, because nothing says that they were public. */
  readonly presumedPrivate?: number;
  /** Posts that the files would make public, but that an earlier import made followers-only. */
  readonly stayPrivate?: number;
  /** The table excludes rows, and an earlier import may have created posts from them. */
  readonly skippedMayExist?: true;
  readonly elapsedMs: number;
}

/**
 * Imports users, follows, posts and reactions, in that order, using ordinary commands. All files are fully validated before the first
 * command is sent.
 * @throws {ImportFileError}
 * @throws {ImportFailed}
 */
export async function importNetwork(request: ImportRequest, context: ImportContext): Promise<ImportSummary> {
  const { clock, signal } = context;
  const startedAt = clock.monotonicMs();
  let checked = 0;
  const reportChecked = () => context.report({ phase: 'checking the files', done: checked, total: 0, unit: 'rows' });
  reportChecked();
  const files = await checkFiles(request, {
    signal,
    isClosedSite: context.isClosedSite,
    postLength: context.postLength,
    mediaPerPost: context.mediaPerPost,
    count(rows) {
      checked += rows;
      reportChecked();
    },
  });
  // Those posts would become followers-only, which a later choice cannot undo.
  if (files.narrowed > 0 && context.areReadersUndecided && !request.followersOnly)
    throw new ImportFailed(
      'REFUSED',
      'nothing was imported, because the archive has posts for all members of a members-only site, and nobody has chosen who can read ' +
        'this one. To keep their audience, run "starling members-only on". With "starling members-only off", they become followers-only',
    );
  return { ...(await importCheckedFiles(files, request, context)), elapsedMs: clock.monotonicMs() - startedAt };
}

/**
 * The part of `importNetwork` that writes.
 * @throws {ImportFileError}
 * @throws {ImportFailed}
 */
export async function importCheckedFiles(
  files: CheckedFiles,
  request: ImportRequest,
  given: ImportContext,
): Promise<Omit<ImportSummary, 'elapsedMs'>> {
  const names = new Names(given);
  const context = { ...given, names };
  const { idOf, keyOf } = names;
  const { follows, userIndex, postCount, reactions, reactionCount, leftOut } = files;
  const localAccounts = createAccounts(context, request, digestOfTables(files));
  const plan = await planUsers(files, localAccounts);
  const { users, existing } = plan;
  const newAccounts = await planGeneratedKeys(
    users.filter((user) => !existing.has(user)),
    context,
  );
  const hasDates = files.posts?.format === 'table' && (files.posts.date ?? files.posts.unusedDateAt) !== undefined;
  const earlierTables = hasDates && existing.size > 0 ? await context.readModels?.() : undefined;
  function readLinked(file: PostsFile, ids: ImportedPosts) {
    const authored = withAuthors(withMentions(readPosts(file), names, plan.mentionedNamesakes), plan.authors, request.seed, keyOf);
    return withLinks(earlierTables ? withRedatedIds(authored, earlierTables) : authored, ids);
  }
  const earlier = files.posts?.format === 'archive' ? await findEarlierImports(files.posts, context) : undefined;
  const privateAuthors = new Map(files.privateAuthors);
  for (const owner of earlier ? findSettledOwners(earlier.archive) : []) privateAuthors.delete(owner);
  // Someone whose rows are all private is not among the users.
  const skippedMayExist =
    files.excluded.hasRows && (existing.size > 0 || (await localAccounts.matchAll([...files.excluded.privateAuthors], () => [])).size > 0);
  const nowPrivate = skippedMayExist ? await findNowPrivate(files, plan, request.seed, context) : [];
  for (const { author, postId } of nowPrivate)
    privateAuthors.set(author, hash('sha256', `${privateAuthors.get(author) ?? ''} ${postId}`, 'base64url').slice(0, 22));
  let posts = earlier?.archive ?? files.posts;
  const images = files.hasImages ? new ImageImport(posts!, { ...context, uploader: await context.openUploader?.() }) : undefined;
  if (images) posts = await images.check(readLinked(posts!, new Map()));
  if (posts?.format === 'archive') posts = repairThreads(posts);

  const commandIdOf = createCommandIds(context.namespace);
  const inactiveUsers = createInactiveUsers();
  const send = <T>(phase: Phase<T>) => runPhase(phase, { ...context, idOf, inactiveUsers, inFlightMax: request.inFlight });

  const registered = await send({
    name: 'users',
    total: users.length,
    items: inBatches(users),
    userOf: (user) => user,
    toCommand: await prepareRegistrations(newAccounts, plan, localAccounts, request.passwordHash, context),
    // This no-op command is rejected if the user has since been suspended or deleted.
    statusProbe: (user) => commandRequest(commandIdOf('ask', keyOf(user)), { type: 'UpdateProfile' }),
  });
  // Somebody may have signed up with one of the names in the meantime.
  if (registered.repeated > users.filter((user) => existing.has(user)).length) {
    const now = await planUsers(files, localAccounts);
    const lost = context.log && users.find((user) => !now.existing.has(user));
    if (lost !== undefined) throw unavailable(handleOf(lost), 'has just been taken');
  }
  await recordOrigins(plan, localAccounts, context);
  const inactiveCount = inactiveUsers.list().length;
  let followed = emptyResult;
  if (follows !== undefined)
    followed = await send({
      name: 'follows',
      total: userIndex.follows,
      items: readFollows(follows),
      userOf: ({ follower }) => follower,
      otherUserOf: ({ followee }) => followee,
      toCommand: ({ follower, followee }) =>
        commandRequest(commandIdOf('follow', keyOf(follower), keyOf(followee)), { type: 'FollowUser', followeeId: idOf(followee) }),
    });
  const importer = new ItemImporter(context);
  const accounts = earlier?.archive.accounts.filter(({ owner }) => !inactiveUsers.has(owner)) ?? [];
  await importFollowsAmongArchives(accounts, request.follows === undefined, importer, context);
  if (files.following) await importFollowing(files.following, importer, context);
  // Blocks are imported first, so that blocked users never see the imported posts.
  for (const account of accounts) await importBlocksAndMutes(account, importer, context);
  // Otherwise anyone could follow these users and read their followers-only posts. If a user has made their account public since,
  // only a file with other such posts makes it private again.
  let locked = emptyResult;
  if (privateAuthors.size > 0)
    locked = await send({
      name: 'private accounts',
      total: privateAuthors.size,
      items: inBatches([...privateAuthors.keys()]),
      userOf: (user) => user,
      toCommand: (user) =>
        commandRequest(commandIdOf('lock', keyOf(user), privateAuthors.get(user)!), { type: 'ChangeLock', locked: true }),
    });
  for (const { author, postId, closed } of nowPrivate) if (!closed) await narrowPost(idOf(author), postId, 'followers', importer);
  const imported: ImportedPosts = new Map();
  let posted = emptyResult;
  if (posts !== undefined) {
    const read = readLinked(posts, imported);
    const linked = images?.store(read, (author) => (inactiveUsers.has(author) ? undefined : idOf(author))) ?? read;
    posted = await send(
      postsPhase(posts, linked, {
        total: postCount,
        longestText: files.longestText ?? 1,
        idOf,
        commandIdOf,
        inactiveUsers,
        privateAuthors,
        written: images?.written,
        postLength: context.postLength ?? limits.postGraphemesMax,
      }),
    );
  }
  if (posts !== undefined && existing.size > 0) await narrowEarlierPosts(readLinked(posts, new Map()), importer, context);
  let reacted = emptyResult;
  if (reactions !== undefined)
    reacted = await send({
      name: 'likes and reposts',
      total: reactionCount,
      items: reactionsToKnownPosts(readReactions(reactions), imported),
      userOf: ({ user }) => user,
      otherUserOf: ({ about }) => about.author,
      toCommand({ kind, about: { postId, author } }) {
        const type = kind === 'like' ? 'LikePost' : 'Repost';
        return commandRequest(commandIdOf(kind, postId), { type, postId, authorId: idOf(author) });
      },
    });
  if (posts?.format === 'archive') await importEdits(posts, importer, context);
  for (const account of accounts) {
    await importAccount(account, imported, importer, context);
    await importProfile(account, importer, context);
  }
  if (files.messages.length > 0) await importMessages(files.messages, localAccounts, importer, context);
  const allLeftOut = [...leftOut, ...(images?.leftOut ?? []), ...importer.leftOut];
  const warnings = earlier?.warnings ?? nowPrivate.map(({ postId }) => skippedItem(nowPrivateWarning, postId));
  const ignored = files.ignored.flatMap(({ path, kind, names: all }) =>
    all.map((name) => skippedItem(`ignored ${kind}`, `${path}: ${name}`)),
  );
  await context.writeReport?.([...warnings, ...allLeftOut, ...ignored]);
  const { follow: personalFollows = 0, ...added } = importer.added;
  return {
    users: users.length - inactiveCount,
    follows: followed.done + personalFollows,
    posts: posted.done,
    ...(images && { pictures: images.stored }),
    ...(locked.done > locked.repeated && { locked: locked.done - locked.repeated }),
    ...(Object.keys(added).length > 0 && { added }),
    reactions: reacted.done,
    knownUsers: registered.repeated - inactiveCount,
    repeated: followed.repeated + posted.repeated + reacted.repeated,
    absent: inactiveUsers.list(),
    leftOut: sumByReason(allLeftOut),
    ...(warnings.length > 0 && { warnings: sumByReason(warnings) }),
    ...(warnings.length + allLeftOut.length > 0 && { examples: examplesByReason([...warnings, ...allLeftOut]) }),
    ...(earlier?.stayPrivate && { stayPrivate: earlier.stayPrivate }),
    ...(skippedMayExist && { skippedMayExist }),
    ...noticesAbout({ ...files, posts }),
  };
}

/** The table does not say who could read them, and the author's followers may be too many. */
const nowPrivateWarning = 'posts of an earlier import that are now followers-only, because their rows are private';

async function findNowPrivate({ posts }: CheckedFiles, { authors }: UsersPlan, seed: number, context: NamedContext) {
  if (posts?.format !== 'table' || (!hasAuthors(posts) && authors.users.length === 0)) return [];
  const database = await context.readModels?.();
  const assignAuthors = (batches: AsyncIterable<readonly Post[]>) => withAuthors(batches, authors, seed, context.names.keyOf);
  return database ? findNowPrivatePosts(posts, assignAuthors, database, context.signal) : [];
}

/**
 * Returns what an import into an empty site would do. It writes nothing, needs no node, and does not read the images.
 * @throws {ImportFileError}
 */
export async function previewImport(request: ImportFiles, context: CheckContext): Promise<Omit<ImportSummary, 'elapsedMs'>> {
  const files = await checkFiles(request, context);
  const { userIndex, newcomers, following, privateAuthors, leftOut, messages } = files;
  return {
    users: userIndex.users.length + newcomers.length,
    follows: userIndex.follows + (following?.handles.length ?? 0),
    posts: files.postCount,
    reactions: files.reactionCount,
    locked: privateAuthors.size,
    ...(messages.length > 0 && { added: { message: messages.length } }),
    knownUsers: 0,
    repeated: 0,
    absent: [],
    leftOut: sumByReason(leftOut),
    examples: examplesByReason(leftOut),
    ...(files.excluded.hasRows && { skippedMayExist: true }),
    ...noticesAbout(files),
  };
}

function noticesAbout({ ignored, narrowed, posts }: CheckedFiles) {
  const presumedPrivate = posts?.format === 'archive' ? posts.posts.filter((post) => post.isPresumedPrivate && !post.existingId).length : 0;
  return { ...(ignored.length > 0 && { ignored }), ...(narrowed > 0 && { narrowed }), ...(presumedPrivate > 0 && { presumedPrivate }) };
}

/** Users are queued in batches, because queuing millions at once would block the event loop. */
const batchMax = 4_096;

const emptyResult: PhaseResult = { done: 0, repeated: 0 };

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
