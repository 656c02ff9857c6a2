import { isDeepStrictEqual } from 'node:util';
import { apiError } from '../../../../gateway/errors.ts';
import type { Context } from '../../../model/context.ts';
import type { Poll } from '../../../model/values/poll.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { mentionedKeys, audienceDetailsOf } from '../../posts/details.ts';
import { draftOfEdit, sendPostCommand } from '../../posts/rule.ts';
import type { ReceivedPost } from '../../posts/service/receive.ts';
import type { EditPost } from '../commands.ts';
import { hasContent } from './edit.ts';

const attemptsMax = 5;

/**
 * - `outdated`: a later version is here already, or the edit was refused.
 * - `unchanged`: the version looks like the one that is here, so nothing is recorded.
 * - `tied`: it differs from the one that is here, but both state the same time.
 */
export type EditOutcome = 'edited' | 'outdated' | 'unchanged' | 'tied';

interface ReceivedVersion extends Pick<ReceivedPost, 'postId' | 'text' | 'details'> {
  /** It was fetched from its server, and therefore replaces a version that states the same time. */
  readonly winsTies: boolean;
}

/** Applies a version of a remote user's post, unless a later one is here already. Its audience and its parent never change. */
export async function receiveEdit(context: Context, version: ReceivedVersion): Promise<EditOutcome> {
  const { postId, text } = version;
  for (let attempt = 0; attempt < attemptsMax; attempt += 1) {
    await waitForLogTail(context.services);
    const post = await context.loaders.posts.clear(postId).load(postId);
    const newerByMs = (version.details.remote?.updatedAt ?? 0) - (post?.remote?.updatedAt ?? 0);
    if (post === null || newerByMs < 0) return 'outdated';
    const { poll, quote: _quote, visibility: _visibility, ...rest } = version.details;
    const replacesPoll = isPollEdited(post.poll, poll, context.services.clock.now());
    const details = { ...rest, ...audienceDetailsOf(post), ...(replacesPoll && poll && { poll }) };
    // Some servers change `updated` with every vote or view. Which mentions are known here can change at any time.
    const visible = { ...details, remote: post.remote!, ...(newerByMs === 0 && { mentions: post.mentions }) };
    if (!replacesPoll && hasContent(post, { text, details: visible })) return 'unchanged';
    if (newerByMs === 0 && !version.winsTies) return 'tied';
    const edit = { postId, text, details, number: (post.edited?.count ?? 0) + 1, formerHandles: mentionedKeys(post) };
    const command: EditPost = { type: 'EditPost', ...edit, ...(replacesPoll && { replacesPoll }), changesNothing: false, asked: '' };
    const sent = await sendPostCommand(context, command, draftOfEdit(post, edit), null);
    if (sent.ok && sent.outcome.accepted) return 'edited';
    if (!sent.ok || (!sent.outcome.accepted && sent.outcome.rejection !== 'edited-meanwhile')) return 'outdated';
  }
  throw apiError('OVERLOADED');
}

/** An early end is no edit. */
function isPollEdited(before: Poll | undefined, after: Poll | undefined, now: number): boolean {
  return !isDeepStrictEqual(before, after) && !(before && after && after.endsAt <= now);
}
