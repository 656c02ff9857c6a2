import { nameIdOf, userIdOf, type UserId } from '../../../events/ids.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import { localNamesIn } from '../../model/values/names-in-text.ts';
import type { NetworkServices } from '../../model/context.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { keyOfName } from '../../model/values/resolved-names.ts';
import { splitName } from './name-words.ts';

/**
 * Returns the posts that these words may have matched in a mention of a forgotten handle. Such a mention still leads to its user, so a search
 * for the old name would reveal the new one.
 */
export async function findMatchedByForgottenName(
  { database, namespace }: Pick<NetworkServices, 'database' | 'namespace'>,
  posts: readonly PostRow[],
  words: readonly string[],
): Promise<PostRow[]> {
  const isSearched = (name: string) => splitName(name).some((part) => words.some((word) => part.startsWith(word)));
  const mentions = posts.flatMap((post) =>
    localNamesIn(post.text).flatMap((name) => {
      const key = isSearched(name) && keyOfName(name, post.resolvedNames);
      return key ? { post, nameId: nameIdOf(name, namespace), userId: userIdOf(key, namespace) } : [];
    }),
  );
  if (mentions.length === 0) return [];
  const forgotten = await database.query<{ nameId: UserId; userId: UserId }>({
    name: 'forgotten names',
    text: `select name_id as "nameId", user_id as "userId" from ${live}.handles where name_id = any($1::uuid[]) and handle is null`,
    values: [plainArray(mentions.map(({ nameId }) => nameId))],
  });
  return mentions
    .filter(({ nameId, userId }) => forgotten.some((row) => row.nameId === nameId && row.userId === userId))
    .map(({ post }) => post);
}
