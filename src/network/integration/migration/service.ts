import { limits } from '../../../config/limits.ts';
import { requireServerKey } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { loadPosts } from '../../content/posts/service/read.ts';
import { externalIdRule, parseExternalId } from '../../identity/external-users/external-id.ts';
import type { Context } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { waitForAtLeast, type AtLeast } from '../../model/read-your-writes.ts';
import type { MigrationOptions } from './batch.ts';
import { migrateRows } from './migrate.ts';
import type { MigrationResult } from './outcome.ts';
import { findPostIds } from './queries.ts';
import { findInvalidRows } from './rows/invalid-rows.ts';
import { parseLines } from './rows/parse.ts';

/**
 * Migrates the valid lines of a JSON Lines text, and reports the others. It is safe to repeat after any error.
 * @throws BAD_USER_INPUT, OVERLOADED, TIMEOUT, NOT_CAUGHT_UP
 */
export async function migrateLines(context: Context, text: string, options: MigrationOptions): Promise<MigrationResult> {
  requireServerKey(context);
  const lines = text.split('\n');
  if (lines.filter((line) => line.trim() !== '').length > limits.migrationRowsMax)
    throw badUserInput(`A request can have at most ${limits.migrationRowsMax} rows. Send the others in further requests.`);
  const now = context.services.clock.now();
  const { rows, invalid } = parseLines(lines, 1, now);
  const invalidRows = findInvalidRows(
    invalid.map(({ line }) => lines[line - 1]!),
    now,
  );
  const result = await migrateRows({ services: context.services, ...options }, rows, invalidRows);
  return { ...result, rejected: [...invalid, ...result.rejected].toSorted((a, b) => a.line - b.line) };
}

export async function getPostByExternalId(context: Context, externalId: string): Promise<PostRow | null> {
  requireServerKey(context);
  if (parseExternalId(externalId) === undefined) throw badUserInput(`An external id ${externalIdRule}.`);
  await waitForAtLeast(context, ['network'], await context.services.logTail());
  const post = (await findPostIds(context.services.database, [externalId])).get(externalId);
  return post ? context.loaders.posts.load(post.postId) : null;
}

/**
 * Returns what `getPosts` would return for the posts with these external ids.
 * @throws BAD_USER_INPUT
 */
export async function getPostsByExternalId(
  context: Context,
  { externalIds, forFeed, atLeast }: { readonly externalIds: readonly string[]; readonly forFeed?: boolean | null } & AtLeast,
): Promise<(PostRow | null)[]> {
  requireServerKey(context);
  if (externalIds.length > limits.pageSizeMax) throw badUserInput(`"externalIds" can have at most ${limits.pageSizeMax} entries.`);
  await waitForAtLeast(context, ['network'], atLeast);
  const valid = externalIds.filter((id) => parseExternalId(id) !== undefined);
  const found = await findPostIds(context.services.database, valid);
  const ids = externalIds.map((id) => found.get(id)?.postId);
  return loadPosts(context, ids, { forFeed });
}
