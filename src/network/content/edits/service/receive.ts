import { apiError } from '../../../../gateway/errors.ts';
import type { Context } from '../../../model/context.ts';
import type { PostRow } from '../../../model/post-row.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { mentionedHandles, type PostDetails } from '../../posts/details.ts';
import { parsePostOptions } from '../../posts/input.ts';
import { visibilityOf } from '../../posts/presentation.ts';
import { draftOfEdit, sendPostCommand } from '../../posts/rule.ts';
import type { ReceivedPost } from '../../posts/service/receive.ts';
import type { EditPost } from '../commands.ts';
import { hasContent } from './edit.ts';

const attemptsMax = 5;

/** Applies a version of a remote user's post, unless a later one is here already. Its audience and its parent never change. Returns whether it edited the post. */
export async function receiveEdit(context: Context, version: Pick<ReceivedPost, 'postId' | 'text' | 'details'>): Promise<boolean> {
  const { postId, text } = version;
  for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
    await waitForLogTail(context.services);
    const post = await context.loaders.posts.clear(postId).load(postId);
    if (post === null || (version.details.remote?.updatedAt ?? 0) <= (post.remote?.updatedAt ?? 0)) return false;
    const details = toEditDetails(post, version.details, context.services.clock.now());
    const edit = { postId, text, details, number: (post.edited?.count ?? 0) + 1, formerHandles: mentionedHandles(post) };
    // Some servers change `updated` with every vote.
    if (post.poll && hasContent(post, { text, details: { ...details, remote: post.remote! } })) return false;
    const draft = draftOfEdit(post, edit);
    const sent = await sendPostCommand(context, { type: 'EditPost', ...edit, changesNothing: false, asked: '' }, draft, null);
    if (!sent.ok || sent.outcome.accepted || sent.outcome.rejection !== 'edited-meanwhile') return sent.ok && sent.outcome.accepted;
  }
  throw apiError('OVERLOADED');
}

function toEditDetails(
  post: PostRow,
  { poll, quote: _quote, visibility: _visibility, ...details }: PostDetails,
  now: number,
): EditPost['details'] {
  const isReworded = poll && post.poll && post.poll.endsAt > now && poll.options.join('\n') !== post.poll.options.join('\n');
  return { ...details, ...parsePostOptions({ visibility: visibilityOf(post) }), ...(isReworded && { poll }) };
}
