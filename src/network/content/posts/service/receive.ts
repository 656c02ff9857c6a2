import type { Context } from '../../../model/context.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { PostHistory } from '../../../model/rows/post-row.ts';
import type { QuotePolicy } from '../../../model/values/quote-policy.ts';
import { toResult, type Failure, type Result } from '../../../model/result.ts';
import { checkMayReply } from '../../thread-locks/service.ts';
import type { CreatePost, ImportPost } from '../commands.ts';
import type { PostDetails } from '../details.ts';
import type { PostCreated } from '../events.ts';
import { draftOfNewPost, sendPostCommand } from '../rule.ts';
import { resolveReplyTarget } from '../targets.ts';

/** A remote user's post, which federation has already converted and shortened. */
export interface ReceivedPost {
  readonly postId: PostId;
  readonly text: string;
  readonly details: PostDetails;
  readonly quotePolicy: QuotePolicy;
  readonly holdsQuote?: true;
  /** A remote parent need not be on this server. */
  readonly parent: (NonNullable<PostCreated['inReplyTo']> & { readonly isLocal: boolean }) | undefined;
  readonly history: PostHistory | undefined;
}

/** Like `createPost`, with the same reply controls, blocks, product rule and rate limits. `isNew` is false for a duplicate. */
export async function receivePost(
  context: Context,
  { parent, history, ...post }: ReceivedPost,
): Promise<Result<{ readonly isNew: boolean }>> {
  const refusal = parent && (await checkParent(context, parent));
  if (refusal) return refusal;
  const fields = { ...post, closed: false, ...(parent && { inReplyTo: { postId: parent.postId, authorId: parent.authorId } }) };
  const command: CreatePost | ImportPost = history ? { ...fields, type: 'ImportPost', history } : { ...fields, type: 'CreatePost' };
  const sent = await sendPostCommand(context, command, draftOfNewPost(command), null);
  return sent.ok ? toResult(sent.outcome, 'text', { isNew: sent.outcome.accepted && !sent.outcome.repeated }) : sent;
}

async function checkParent(context: Context, { postId, isLocal }: NonNullable<ReceivedPost['parent']>): Promise<Failure | undefined> {
  // Only its own server knows who may see a remote post.
  if (!isLocal) return checkMayReply(context, { id: postId });
  const target = await resolveReplyTarget(context, { inReplyTo: postId }, { text: '' });
  return target.ok ? undefined : target;
}
