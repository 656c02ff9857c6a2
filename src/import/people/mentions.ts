import { isPublicOrUnlisted } from '../../network/content/posts/details.ts';
import { localNamesIn, toResolvedNames } from '../../network/model/values/names-in-text.ts';
import { keyOfName } from '../../network/model/values/resolved-names.ts';
import type { Post } from '../posts-file.ts';
import type { Names } from './names.ts';

/** The handles to which a post's text would grant access. */
export const privateMentionsOf = ({ text, details }: Post): readonly string[] => (isPublicOrUnlisted(details) ? [] : localNamesIn(text));

/**
 * Records whom the names in each text stand for. It lists the mentions of each followers-only post whose text names a namesake, which leaves
 * the text as it is.
 */
export async function* withMentions(
  batches: AsyncIterable<readonly Post[]>,
  names: Names,
  namesakes: ReadonlySet<string>,
): AsyncGenerator<readonly Post[]> {
  function resolve(post: Post): Post {
    const resolved = toResolvedNames(post.text, names.findKey);
    const named = namesakes.size === 0 ? [] : privateMentionsOf(post);
    const meant = named.filter((handle) => !namesakes.has(handle));
    const mentions = meant.length < named.length && [...new Set(meant.flatMap((name) => keyOfName(name, resolved.resolvedNames) ?? []))];
    return mentions || resolved.resolvedNames
      ? { ...post, details: { ...post.details, ...resolved, ...(mentions && { mentions }) } }
      : post;
  }
  for await (const batch of batches) {
    await names.load(new Set(batch.flatMap(({ text }) => localNamesIn(text))));
    yield batch.map(resolve);
  }
}
