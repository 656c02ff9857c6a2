import { hash } from 'node:crypto';
import { lengthOf } from './import-posts.ts';
import { limits } from '../config/limits.ts';
import { isPublicOrUnlisted } from '../network/content/posts/details.ts';
import { createReadContext, type ReadContext } from './archive/reading.ts';
import type { FollowsFile } from './follows-file.ts';
import { openFollows } from './follows-format.ts';
import { createSkippedRows, type OnSkipped, type Skipped, sumByReason } from './skipped.ts';
import { createOrderCheck } from './links.ts';
import { findFollowingFile, type Following, readFollowing } from './personal/following-file.ts';
import { type ArchivedMessage, readMessages } from './personal/messages-file.ts';
import { countUnimported, findIgnoredFiles } from './personal/unimported.ts';
import { type CheckContext, emptyUserIndex, type UserIndex, buildUserIndex } from './user-index.ts';
import { hasAuthors, hasIds, type OnExcluded, type PostsFile, readPosts } from './posts-file.ts';
import { openPosts, type PostsFormat } from './posts-format.ts';
import { openReactions, type ReactionsFile, readReactions } from './reactions-file.ts';
import { ImportFileError } from './text/import-file-error.ts';
import type { FileUser } from './users.ts';
import type { Ignored } from './columns/ignored.ts';
import { ChosenValues, type ColumnValue } from './columns/chosen-values.ts';
import { findContentOrigin } from './people/content-origin.ts';
import type { PersonOrigin } from './people/origin.ts';
import { privateMentionsOf } from './people/mentions.ts';
import type { Handle } from '../platform/handle.ts';
import { excludedReason } from './columns/marks.ts';
import { surveyColumns } from './columns/survey.ts';
import { readConventions } from './columns/conventions.ts';

export interface ImportFiles {
  /** Absolute paths. */
  readonly follows?: string | undefined;
  /** It is known that a list of addresses in `follows` is no list of blocks. */
  readonly listsFollows?: boolean | undefined;
  readonly posts?: string | undefined;
  readonly postsFormat?: PostsFormat | undefined;
  /** The author of the posts, if the file names none or uses a handle from another network. */
  readonly author?: FileUser | undefined;
  /** A table of likes and reposts. */
  readonly reactions?: string | undefined;
  /** The server that personal files come from, if they do not name it. */
  readonly server?: string | undefined;
  /** Makes an archive's account private, and all its posts followers-only. */
  readonly followersOnly?: boolean | undefined;
  /** Tweets are public unless their archive shows otherwise. */
  readonly wasPublic?: boolean | undefined;
  /** The users whose existing accounts belong to the people in the files. */
  readonly sameUsers?: readonly FileUser[] | 'all' | undefined;
  /** An export, or a folder of them. */
  readonly messages?: string | undefined;
  /** The column of a posts table that has the original dates, or `none`. */
  readonly dateColumn?: string | undefined;
  /** Columns that do not mark rows as private or deleted, whatever their names suggest. */
  readonly ignoreColumns?: readonly string[] | undefined;
  /** Values whose rows are imported, whatever Starling would make of them. */
  readonly keepValues?: readonly ColumnValue[] | undefined;
  /** Values whose rows are skipped. */
  readonly skipValues?: readonly ColumnValue[] | undefined;
}

/** The input files, after each has been read completely and validated. */
export interface CheckedFiles {
  readonly follows: FollowsFile | undefined;
  /** Set instead of `follows` if that file lists the accounts that a single user follows. */
  readonly following: Following | undefined;
  readonly userIndex: UserIndex;
  readonly posts: PostsFile | undefined;
  readonly postCount: number;
  /** The length of the longest post with its alt texts, which limits how many posts fit into a message. */
  readonly longestText?: number;
  readonly hasImages: boolean;
  readonly reactions: ReactionsFile | undefined;
  /** Counts only reactions to posts in the posts file. */
  readonly reactionCount: number;
  /** Authors and other users who are not in the follows file. */
  readonly newcomers: readonly FileUser[];
  readonly messages: readonly ArchivedMessage[];
  /** Authors of followers-only posts, and owners of private accounts, each with a hash of those posts. */
  readonly privateAuthors: ReadonlyMap<FileUser, string>;
  /** Whether a column excludes rows of the posts table, and the named authors of those that are private. */
  readonly excluded: { readonly hasRows: boolean; readonly privateAuthors: ReadonlySet<FileUser> };
  readonly leftOut: readonly Skipped[];
  readonly ignored: readonly Ignored[];
  /** Posts for all members of a members-only site, which become followers-only. */
  readonly narrowed: number;
  /** The handles that the followers-only posts of a table mention. */
  readonly privatelyMentioned: ReadonlySet<Handle>;
  /** Set if only the archives themselves say whose they are. */
  readonly contentOrigin: PersonOrigin | undefined;
}

/** @throws {ImportFileError} */
export async function checkFiles(files: ImportFiles, context: CheckContext): Promise<CheckedFiles> {
  const chosenValues = new ChosenValues(files.keepValues, files.skipValues);
  const reading = { ...createReadContext(context), ignoreColumns: files.ignoreColumns, chosenValues };
  const skippedRows = createSkippedRows();
  const followingFile =
    files.follows === undefined ? undefined : await findFollowingFile(files.follows, context.signal, files.listsFollows);
  const follows =
    files.follows === undefined || followingFile
      ? undefined
      : await withMarks(await openFollows(files.follows), ({ columns }) => Object.values(columns), reading);
  const userIndex = follows === undefined ? emptyUserIndex : await buildUserIndex(follows, context, skippedRows.add);
  const known = { naming: follows?.naming, users: userIndex.users };
  const options = { ...files, format: files.postsFormat, writer: files.author };
  const posts = files.posts === undefined ? undefined : await openPosts(files.posts, options, known, reading);
  if (files.reactions !== undefined && (posts === undefined || !hasIds(posts)))
    throw new ImportFileError(files.reactions, undefined, 'refers to posts by id, so it requires a posts file with an "id" column');
  const naming = follows?.naming ?? (posts?.format === 'table' ? posts.naming : 'handles');
  const reactions =
    files.reactions === undefined
      ? undefined
      : await withMarks(await openReactions(files.reactions, naming), ({ user, post, kind }) => [user, post, kind], reading);
  chosenValues.requireColumns(files.posts ?? files.follows ?? files.messages!);
  const media = { images: 0, others: 0 };
  const state: CheckState = {
    ...context,
    userIndex,
    newcomers: new Set(),
    privateAuthors: new Map(),
    privatelyMentioned: new Set(),
    ids: new Set(),
    excluded: { hasRows: false, privateAuthors: new Set() },
    media,
    onSkipped: skippedRows.add,
  };
  const { count: postCount, longestText } = posts === undefined ? { count: 0, longestText: 1 } : await checkPosts(posts, state);
  if (postCount > 0 && !hasAuthors(posts!) && userIndex.users.length === 0)
    throw follows === undefined
      ? new ImportFileError(
          posts!.path,
          undefined,
          'does not identify the authors of the posts: pass --author HANDLE, or pass --follows to choose authors from a follow graph',
        )
      : new ImportFileError(follows.path, undefined, 'has no users who could be authors of the posts');
  const { count: reactionCount, unknown } = reactions === undefined ? { count: 0, unknown: 0 } : await checkReactions(reactions, state);
  const archive = posts?.format === 'archive' ? posts : undefined;
  const unsupported: Skipped[] = [];
  for (const { owner, locked, network, folder } of archive?.accounts ?? []) {
    if (!userIndex.has(owner)) state.newcomers.add(owner);
    // A public account could be followed by anyone on its old server too, so its followers-only posts reach no wider audience here.
    if (locked === false) state.privateAuthors.delete(owner);
    if (locked) state.privateAuthors.set(owner, state.privateAuthors.get(owner) ?? '');
    // The neighbors of a single table are no part of its archive.
    if (!/\.csv$/i.test(archive!.path)) reading.ignored.add(folder.path, 'files', findIgnoredFiles(network, folder));
    if (network === 'activitypub' || network === 'starling')
      unsupported.push(...(await countUnimported(folder, files.messages !== undefined, context)));
  }
  const singleAccount = archive?.accounts.length === 1 ? archive.accounts[0] : undefined;
  const origin = { owner: files.author ?? singleAccount?.owner, server: files.server ?? singleAccount?.server };
  const following = followingFile && (await readFollowing(followingFile, origin, reading));
  if (following) state.newcomers.add(following.owner);
  const messages = files.messages === undefined ? undefined : await readMessages(files.messages, files, reading);
  // The archive may contain the same following_accounts.csv, so avoid reporting its skipped entries twice.
  const alreadyReported = new Set(following && archive?.leftOut.map(({ what, item }) => `${what} ${item}`));
  const otherMedia = 'videos, remote media and other attachments that cannot be imported';
  const leftOut = [
    ...(archive?.leftOut ?? []),
    ...skippedRows.list(),
    ...unsupported,
    ...(following?.leftOut.filter(({ what, item }) => !alreadyReported.has(`${what} ${item}`)) ?? []),
    ...(messages?.leftOut ?? []),
    ...(archive?.posts.map(({ otherMedia: count = 0, url, id }) => ({ what: otherMedia, count, item: url ?? id })) ?? [
      { what: otherMedia, count: media.others },
    ]),
    ...(unknown > 0 ? [{ what: 'likes and reposts of posts that the posts file does not have', count: unknown }] : []),
  ];
  // An archive's content includes its own follows.
  const otherFollows = archive && files.follows === files.posts ? undefined : following;
  const reasons = sumByReason(leftOut).map(({ what }) => what);
  return {
    follows,
    following,
    userIndex,
    posts,
    postCount,
    longestText,
    hasImages: media.images > 0,
    reactions,
    reactionCount,
    messages: messages?.sent ?? [],
    newcomers: [...state.newcomers],
    privateAuthors: state.privateAuthors,
    excluded: state.excluded,
    leftOut: leftOut.filter(({ count }) => count > 0),
    ignored: reading.ignored.list((column) => reasons.some((what) => what.endsWith(excludedReason('', column)))),
    privatelyMentioned: state.privatelyMentioned,
    contentOrigin: files.author === undefined ? await findContentOrigin(archive, otherFollows, messages) : undefined,
    narrowed: archive?.posts.filter(({ isNarrowed }) => isNarrowed).length ?? 0,
  };
}

async function withMarks<File extends FollowsFile | ReactionsFile>(
  file: File,
  usedBy: (file: File) => number[],
  reading: ReadContext,
): Promise<File> {
  const conventions = await readConventions(file.path, file.layout, reading);
  // Follows and reactions have no audience that a group could narrow.
  return { ...file, ...(await surveyColumns(file.path, file.layout, usedBy(file), { ...reading, conventions, ifAddressed: 'keep' })) };
}

interface CheckState extends CheckContext {
  readonly userIndex: UserIndex;
  readonly newcomers: Set<FileUser>;
  readonly privateAuthors: Map<FileUser, string>;
  readonly privatelyMentioned: Set<Handle>;
  readonly excluded: { hasRows: boolean; readonly privateAuthors: Set<FileUser> };
  /** Post ids. */
  readonly ids: Set<string>;
  readonly media: { images: number; others: number };
  readonly onSkipped: OnSkipped;
}

async function checkPosts(
  posts: PostsFile,
  { userIndex, newcomers, privateAuthors, privatelyMentioned, excluded, ids, media, signal, count: reportRows, onSkipped }: CheckState,
): Promise<{ count: number; longestText: number }> {
  const areAuthored = hasAuthors(posts);
  const checkOrder = posts.format === 'archive' ? () => undefined : createOrderCheck(posts.path);
  let count = 0;
  let longestText = 1;
  let hasKnownAuthor = false;
  const onExcluded: OnExcluded = (privatePost) => {
    excluded.hasRows = true;
    if (privatePost?.author !== undefined) excluded.privateAuthors.add(privatePost.author);
  };
  for await (const batch of readPosts(posts, onSkipped, onExcluded)) {
    signal.throwIfAborted();
    // The records of an archive were counted when it was opened.
    if (posts.format !== 'archive') reportRows(batch.length);
    count += batch.length;
    if (count > limits.importPostsMax)
      throw new ImportFileError(posts.path, undefined, `more than ${limits.importPostsMax} posts: import it in several parts`);
    for (const post of batch) {
      if (post.id !== undefined) ids.add(post.id);
      checkOrder(post);
      longestText = Math.max(longestText, lengthOf(post));
      media.images += post.images?.length ?? 0;
      media.others += post.otherMedia ?? 0;
      if (!areAuthored) continue;
      // An archive's mentions name their server.
      if (posts.format !== 'archive') for (const handle of privateMentionsOf(post)) privatelyMentioned.add(handle as Handle);
      if (!isPublicOrUnlisted(post.details))
        privateAuthors.set(
          post.author!,
          hash('sha256', `${privateAuthors.get(post.author!) ?? ''} ${post.time} ${post.key ?? post.text}`, 'base64url').slice(0, 22),
        );
      if (userIndex.has(post.author!)) hasKnownAuthor = true;
      else newcomers.add(post.author!);
    }
  }
  // This applies only to an author column. A single --author does not have to be in the follows file.
  if (count > 0 && posts.format === 'table' && posts.author !== undefined && userIndex.users.length > 0 && !hasKnownAuthor)
    throw new ImportFileError(
      posts.path,
      undefined,
      'none of the authors is in the follows file: both files must identify users in the same way',
    );
  return { count, longestText };
}

async function checkReactions(reactions: ReactionsFile, { userIndex, newcomers, ids, signal, count: reportRows, onSkipped }: CheckState) {
  let count = 0;
  let unknown = 0;
  for await (const batch of readReactions(reactions, onSkipped)) {
    signal.throwIfAborted();
    reportRows(batch.length);
    for (const { user, post } of batch) {
      if (!ids.has(post)) unknown += 1;
      else {
        count += 1;
        if (!userIndex.has(user)) newcomers.add(user);
      }
    }
  }
  if (count === 0 && unknown > 0)
    throw new ImportFileError(reactions.path, undefined, 'does not match any post in the posts file: both files must use the same ids');
  return { count, unknown };
}
