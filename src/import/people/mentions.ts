import { isPublicOrUnlisted } from '../../network/content/posts/details.ts';
import { extractEntities } from '../../text/entities.ts';
import type { Post } from '../posts-file.ts';

/** The handles to which a post's text would grant access. */
export const privateMentionsOf = ({ text, details }: Post): readonly string[] =>
  isPublicOrUnlisted(details) ? [] : extractEntities(text).handles;

/** Lists the mentions of each followers-only post whose text names a namesake, which leaves the text as it is. */
export async function* withoutNamesakes(
  batches: AsyncIterable<readonly Post[]>,
  namesakes: ReadonlySet<string>,
): AsyncGenerator<readonly Post[]> {
  function narrow(post: Post): Post {
    const named = privateMentionsOf(post);
    const mentions = named.filter((handle) => !namesakes.has(handle));
    return mentions.length === named.length ? post : { ...post, details: { ...post.details, mentions } };
  }
  for await (const batch of batches) yield namesakes.size === 0 ? batch : batch.map(narrow);
}
