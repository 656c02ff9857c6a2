import type { Handle } from '../../../../platform/handle.ts';
import type { CommandLine } from '../../../identity/roles/caller.ts';
import { parsePostId, type PostId } from '../../../model/values/post-id.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { findAuthor } from '../queries.ts';
import { findPostIdAt } from '../../../content/posts/position-queries.ts';
import { parsePostPath } from '../../../content/posts/path.ts';
import { readNumericIds } from '../../../instance/rewinds/setting.ts';
import { findRemovedPostIdAt } from '../../../content/removals/queries.ts';

/** Accepts the id or URL of a live or removed post. */
export async function deleteAnyPost(
  caller: CommandLine,
  id: string,
): Promise<Result<{ readonly postId: PostId; readonly author: Handle }>> {
  await caller.waitForLogTail();
  const postId = parsePostId(id) ?? (await findByUrl(caller, id));
  const author = postId && (await findAuthor(caller.services.database, postId));
  if (!author) return fail('post-not-found', 'id');
  const reply = await caller.send(author.id, { type: 'DeletePost', postId, authorId: author.id, byOperator: true });
  return toResult(reply, 'id', { postId, author: author.handle });
}

async function findByUrl({ services: { database, evidenceLog } }: CommandLine, url: string): Promise<PostId | undefined> {
  const { handle = '', position } = parsePostPath(url.slice(url.lastIndexOf('/@')), await readNumericIds(evidenceLog)) ?? {};
  const postId = position && ((await findPostIdAt(database, position)) ?? (await findRemovedPostIdAt(database, position, handle)));
  return postId && (await findAuthor(database, postId))?.handle === handle ? postId : undefined;
}
