import { live } from '../../network/model/sql/live-schema.ts';
import { isPublicOrUnlisted } from '../../network/content/posts/details.ts';
import { type PostId, undatedPostTime } from '../../network/model/values/post-id.ts';
import { plainArray } from '../../projections/postgres/database.ts';
import { skipReasons } from '../archive/archived-post.ts';
import { createFingerprinter, importedPostId } from '../authors.ts';
import type { NamedContext } from '../people/names.ts';
import { type Skipped, skippedItem } from '../skipped.ts';
import type { ArchivePost, PostsArchive } from '../posts-file.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { FileUser } from '../users.ts';
import { withOwnPosts } from './own-posts.ts';

export interface EarlierImports {
  /** Previously imported posts have an `existingId`, even if they have since been deleted. */
  readonly archive: PostsArchive;
  /** Posts that an earlier import published and this one would leave out. An import never deletes, so the operator has to decide. */
  readonly warnings: readonly Skipped[];
  /** The number of followers-only posts that this import would have made public. */
  readonly stayPrivate: number;
}

/** `closed` (followers-only) is null for a deleted post. */
interface ExistingPost {
  readonly id: PostId;
  readonly closed: boolean | null;
}

const select = `select entries.post_id as id, posts.closed
  from ${live}.entries left join ${live}.posts on posts.id = entries.post_id where entries.post_id = any($1::uuid[]) and not entries.reposted`;
const batchSize = 1_000;

/** @throws {ImportFileError} */
export async function findEarlierImports(archive: PostsArchive, context: NamedContext): Promise<EarlierImports> {
  const database = await context.readModels?.();
  if (database === undefined) {
    // Actors detect a repeated post id, but a post that was imported from a table had a different id.
    if (archive.posts.every(({ tableKey }) => tableKey === undefined)) return { archive, warnings: [], stayPrivate: 0 };
    throw new ImportFileError(archive.path, undefined, 'cannot be checked for duplicates on a node without a database: set DATABASE_URL');
  }
  const tableFingerprintOf = createFingerprinter();
  function possibleIds({ author, id, time, tableKey }: ArchivePost): PostId[] {
    const key = context.names.keyOf(author);
    const own = createFingerprinter()(`${key}\n${id}`);
    // Earlier releases stored a post from this very moment as undated.
    const dated = [importedPostId(key, own, time), ...(time === undatedPostTime ? [importedPostId(key, own)] : [])];
    if (tableKey === undefined) return dated;
    const fingerprint = tableFingerprintOf(`${key}\n${tableKey}`);
    return [...dated, importedPostId(key, fingerprint), importedPostId(key, fingerprint, time)];
  }
  const all = [...archive.posts, ...archive.omitted.filter(({ time }) => time !== undefined)];
  const warnings: Skipped[] = [];
  let stayPrivate = 0;
  for (let from = 0; from < all.length; from += batchSize) {
    context.signal.throwIfAborted();
    const ids = all.slice(from, from + batchSize).map(possibleIds);
    const rows = new Map(
      (await database.query<ExistingPost>({ text: select, values: [plainArray(ids.flat())] })).map((row) => [row.id, row]),
    );
    for (const [index, candidates] of ids.entries()) {
      const existing = candidates.map((id) => rows.get(id)).find(Boolean);
      if (existing === undefined) continue;
      const post = all[from + index]!;
      all[from + index] = { ...post, existingId: existing.id };
      if (existing.closed && post.leftOut === undefined && isPublicOrUnlisted(post.details)) stayPrivate++;
      const warning = warningAbout(post, existing);
      if (warning) warnings.push(skippedItem(warning, existing.id));
    }
  }
  return { archive: await withOwnPosts({ ...archive, posts: all.slice(0, archive.posts.length) }, context), warnings, stayPrivate };
}

/** The owners whose accounts need not become private, because an earlier import has decided the audience of all their tweets. */
export function findSettledOwners({ accounts, posts }: PostsArchive): FileUser[] {
  const needsLock = (post: ArchivePost) => !isPublicOrUnlisted(post.details) && !(post.isPresumedPrivate && post.existingId);
  const authors = new Set(posts.filter(needsLock).map(({ author }) => author));
  return accounts.flatMap(({ owner, locked }) => (locked || authors.has(owner) ? [] : owner));
}

function warningAbout({ leftOut }: ArchivePost, { closed }: ExistingPost): string | undefined {
  if (closed === null) return undefined;
  if (leftOut === skipReasons.outdated) return 'outdated versions of edited tweets that an earlier import published';
  if (leftOut === skipReasons.repost) return 'retweets that an earlier import published as posts';
  const isWider = [skipReasons.circle, skipReasons.community, skipReasons.deleted, skipReasons.direct].some((reason) => reason === leftOut);
  return isWider ? 'posts that an earlier import published to a wider audience' : undefined;
}
