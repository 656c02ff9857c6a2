import { parsePostId } from '../../network/posts/ids.ts';
import type { Handle } from '../../events/ids.ts';
import type { PostId } from '../../network/posts/ids.ts';
import type { Node } from '../../node/node.ts';
import { findAuthor } from '../../network/for-operators.ts';
import { JobFailed } from '../control/protocol.ts';
import type { JobContext } from '../control/server.ts';
import { onlyArguments, textArgument } from './job-arguments.ts';
import { readSideOf } from './read-side-of.ts';
import { refused, sendAsOperator } from './send-as-operator.ts';
import { waitUntilReadable } from './wait-until-readable.ts';

export async function deletePostJob(
  node: Node,
  given: Readonly<Record<string, unknown>>,
  context: JobContext,
): Promise<{ readonly id: PostId; readonly author: Handle }> {
  onlyArguments(given, ['id']);
  const typed = textArgument(given, 'id') ?? '';
  const id = parsePostId(typed.trim().toLowerCase());
  await waitUntilReadable(node, context);
  const author = id && (await findAuthor(readSideOf(node).database, id));
  if (id === undefined || author === undefined)
    throw new JobFailed('POST_NOT_FOUND', `there is no post ${JSON.stringify(typed)}: is it deleted already?`);
  const done = await sendAsOperator(node, author.id, { type: 'DeletePost', postId: id, authorId: author.id, byOperator: true });
  if ('rejection' in done) throw refused(done.rejection);
  await waitUntilReadable(node, context, done.position);
  return { id, author: author.handle };
}
