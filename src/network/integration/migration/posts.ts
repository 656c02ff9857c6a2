import { hash } from 'node:crypto';
import { deriveTimedId } from '../../../events/ids.ts';
import { extractEntities } from '../../../text/entities.ts';
import type { CreatePost } from '../../content/posts/commands.ts';
import { idTimestamp, type PostId } from '../../model/values/post-id.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Author } from './authors.ts';
import { findDeletedPosts, recordPosts } from './ledger.ts';
import { compare, notFound, type Outcome } from './outcome.ts';
import { findMigratedPosts, type KnownPost } from './queries.ts';
import type { MigratedPost } from './rows.ts';
import { sendWrites, toOutcome, usersAtOnce, type LegacyRowServices } from './send.ts';

// Timelines follow the order of the log, and a reply must follow its parent there. Writing one post at a time would take a disk sync for
// each. Posts are therefore written in groups, within which the order of different authors is not guaranteed.

/** The most by which the dates in one group differ. */
const groupSpanMs = 3_600_000;

type Users = ReadonlyMap<string, Author>;
type Parent = Pick<KnownPost, 'postId' | 'authorId'> & { readonly isFollowersOnly: boolean };

/** Returns once the read model shows the posts. */
export async function migratePosts(services: LegacyRowServices, rows: readonly MigratedPost[], users: Users): Promise<Outcome[]> {
  const findAll = () =>
    findMigratedPosts(
      services.database,
      rows.flatMap(({ id, inReplyTo }) => [id, inReplyTo ?? id]),
    );
  const firstById = new Map(rows.toReversed().map((row) => [row.id, row]));
  const outcomes = new Map<MigratedPost, Outcome>();
  // A further round has the parents that a concurrent request created, as when a client has retried too early.
  for (;;) {
    const posts = await findAll();
    const absent = rows.filter((row) => !posts.has(row.id) && !outcomes.has(row) && users.has(row.author));
    const deleted = await findDeletedPosts(
      services,
      absent.map(({ id }) => id),
    );
    for (const row of absent) {
      const outcome = deleted.has(row.id) ? 'unchanged' : checkAuthorsRow(row, users.get(row.author)!);
      if (outcome) outcomes.set(row, outcome);
    }
    const fresh = absent.filter((row) => !outcomes.has(row) && firstById.get(row.id) === row);
    // The posts that exist are included, because the ledger lacks those that an earlier release migrated.
    await recordPosts(
      services,
      new Map([
        ...[...posts].map(([id, { postId }]) => [id, postId] as const),
        ...fresh.map((row) => [row.id, postIdOf(row, users)] as const),
      ]),
    );
    const written = await writeInOrder(services, fresh, users, posts);
    for (const [row, outcome] of written) outcomes.set(row, outcome);
    if (written.size > 0) await waitForLogTail(services);
    if (written.size === 0 || outcomes.size === rows.length)
      return rows.map((row) => outcomes.get(row) ?? explainUnwritten(row, users, posts));
  }
}

/** Even a followers-only post is held back, because anyone could follow an account that should be private. */
function checkAuthorsRow({ line, author }: MigratedPost, { row }: Author): Outcome | undefined {
  if (row === undefined) return undefined;
  const cause = row === 'rejected' ? 'was rejected' : 'may be among the invalid lines';
  const message = `The row of the user ${JSON.stringify(author)} ${cause}, so it is unknown whether their account is private. Send a valid row for them, and then this row again.`;
  return { line, code: 'user-rejected', message };
}

function explainUnwritten(row: MigratedPost, users: Users, posts: ReadonlyMap<string, KnownPost>): Outcome {
  const { line, id, inReplyTo, visibility, details } = row;
  const [post, author] = [posts.get(id), users.get(row.author)];
  const parent = inReplyTo === undefined ? null : posts.get(inReplyTo)?.postId;
  if (post === undefined && author === undefined) return notFound(line, 'user', row.author);
  if (post === undefined) return notFound(line, 'post', parent === undefined ? inReplyTo! : id);
  return compare(line, 'post', id, {
    author: post.authorId !== author?.userId,
    createdAt: idTimestamp(post.postId) !== row.createdAt,
    text: post.text !== row.text,
    // The parent may have been deleted since.
    inReplyTo: parent === undefined ? post.parentId === null : post.parentId !== parent,
    visibility: visibility !== undefined && post.visibility !== visibility,
    contentWarning: post.contentWarning !== (details.contentWarning ?? null),
    data: post.data !== (details.data ?? null),
  });
}

/** Leaves out the replies whose parent is missing. */
async function writeInOrder(
  services: LegacyRowServices,
  rows: readonly MigratedPost[],
  users: Users,
  known: ReadonlyMap<string, KnownPost>,
) {
  const outcomes = new Map<MigratedPost, Outcome>();
  const parents = new Map<string, Parent>(
    [...known].map(([id, post]) => [id, { ...post, isFollowersOnly: post.visibility === 'FOLLOWERS' }]),
  );
  const waiting = rows.toSorted((a, b) => a.createdAt - b.createdAt);
  for (let group; (group = takeGroup(waiting, parents)).length > 0;) {
    const writes = group.map((row) => ({
      userId: users.get(row.author)!.userId,
      command: toCommand(row, users, parents.get(row.inReplyTo!)),
    }));
    for (const [index, result] of (await sendWrites(services, writes)).entries()) {
      const [row, { userId, command }] = [group[index]!, writes[index]!];
      outcomes.set(row, toOutcome(result, row.line, row.author));
      // A post that the actor already knows may have been deleted.
      if (outcomes.get(row) === 'created')
        parents.set(row.id, { postId: command.postId, authorId: userId, isFollowersOnly: command.closed === true });
    }
  }
  return outcomes;
}

/** Removes the oldest rows that can be written together from `waiting`, and returns them. */
function takeGroup(waiting: MigratedPost[], parents: ReadonlyMap<string, Parent>): MigratedPost[] {
  const group: MigratedPost[] = [];
  for (let index = 0; index < waiting.length && group.length < usersAtOnce;) {
    const { author, inReplyTo, createdAt } = waiting[index]!;
    const endsGroup = ({ id, author: earlier, createdAt: since }: MigratedPost) =>
      id === inReplyTo || createdAt - since > groupSpanMs || (earlier === author && group.at(-1)!.author !== author);
    if (group.some(endsGroup)) break;
    if (inReplyTo === undefined || parents.has(inReplyTo)) group.push(...waiting.splice(index, 1));
    else index += 1;
  }
  return group;
}

function toCommand(row: MigratedPost, users: Users, parent: Parent | undefined): CreatePost {
  const { id, text, visibility, details } = row;
  const author = users.get(row.author)!;
  // A mentioned user may have been deleted, which must not keep the post out.
  const mentions = row.mentions.flatMap((user) => users.get(user)?.handle ?? []);
  // A name in the text is one of the product's. The user who has it as a handle here must not gain access to the post.
  const listsMentions = mentions.length > 0 || extractEntities(text).handles.length > 0;
  return {
    type: 'CreatePost',
    postId: postIdOf(row, users),
    text,
    details: { ...details, ...(listsMentions && { mentions }), migratedId: id },
    closed: visibility === undefined ? author.isPrivate || parent?.isFollowersOnly === true : visibility === 'FOLLOWERS',
    ...(parent && { inReplyTo: { postId: parent.postId, authorId: parent.authorId } }),
  };
}

/** An actor ignores a post id that it has seen, and a deleted one with any date. This derivation must therefore never change. */
function postIdOf({ id, author, createdAt }: MigratedPost, users: Users): PostId {
  return deriveTimedId(createdAt, hash('sha256', `migrated ${users.get(author)!.userId} ${id}`, 'buffer')) as PostId;
}
