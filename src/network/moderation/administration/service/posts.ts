import type { Handle } from '../../../../platform/handle.ts';
import type { CommandLine } from '../../../identity/roles/caller.ts';
import { parsePostId, type PostId } from '../../../model/values/post-id.ts';
import { fail, toResult, type Result } from '../../../model/result.ts';
import { findAuthor } from '../queries.ts';
import { findPostIdAt } from '../../../content/posts/position-queries.ts';
import { parsePostPath } from '../../../content/posts/path.ts';
import { readNumericIds } from '../../../instance/rewinds/setting.ts';
import { findRemovedPostIdAt } from '../../../content/removals/queries.ts';
import { hasHadHandle } from '../../../identity/handles/queries.ts';
import { findAccountByHandle } from '../../decisions/accounts.ts';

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

async function findByUrl({ services }: CommandLine, url: string): Promise<PostId | undefined> {
  const { database, evidenceLog } = services;
  const { handle = '', position } = parsePostPath(url.slice(url.lastIndexOf('/@')), await readNumericIds(evidenceLog)) ?? {};
  if (position === undefined) return undefined;
  const current = (await findAccountByHandle(services, handle))?.handle ?? handle;
  const postId = (await findPostIdAt(database, position)) ?? (await findRemovedPostIdAt(database, position, current));
  const author = postId && (await findAuthor(database, postId));
  return author && (author.handle === handle || (await hasHadHandle(services, author.id, handle))) ? postId : undefined;
}
