import type { Command } from '../../../actors/decider.ts';
import { comparePositions } from '../../../events/position.ts';
import { sendCommand, viewerOf } from '../../../gateway/context.ts';
import { limits } from '../../../config/limits.ts';
import { findPost } from '../../model/lookups.ts';
import { waitForAtLeast } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { payloadOf, refused } from '../../model/payloads.ts';
import { parsePostId } from '../../model/post-id.ts';
import type { PostId } from '../../model/post-id.ts';
import type { AnswerRule } from './events.ts';
import { findAnswersToHide, loadLine, loadStanding } from './standing.ts';
import { findActiveOrSuspended } from '../../graph/blocks/suspended.ts';

interface Input {
  readonly id: string;
  readonly commandId?: string | null;
}

export const threadMutations = {
  async setWhoMayAnswer(_: unknown, { input }: { input: Input & { whoMayAnswer: Uppercase<AnswerRule> } }, context: Context) {
    const rule = input.whoMayAnswer.toLowerCase() as AnswerRule;
    const payload = await changeThread(input, context, (postId) => ({ type: 'ChangeAnswerRule', postId, rule }));
    // From then on every gateway refuses.
    if (payload.position) await context.services.caughtUp.waitFor(['network'], payload.position, limits.caughtUpTimeoutMs);
    return payload;
  },
  leaveThread: (_: unknown, { input }: { input: Input }, context: Context) =>
    changeThread(input, context, (postId) => ({ type: 'LeaveThread', postId })),
  rejoinThread: (_: unknown, { input }: { input: Input }, context: Context) =>
    changeThread(input, context, (postId) => ({ type: 'RejoinThread', postId })),
  hideAnswer: (_: unknown, { input }: { input: Input }, context: Context) => changeAnswer('HideAnswer', input, context),
  unhideAnswer: (_: unknown, { input }: { input: Input }, context: Context) => changeAnswer('UnhideAnswer', input, context),

  async hideAnswersOf(_: unknown, { handle }: { handle: string }, context: Context) {
    const viewerId = viewerOf(context);
    const authorId = await findActiveOrSuspended(handle, context);
    if (authorId === undefined) return { ...refused('user-not-found', 'handle'), count: 0 };
    await catchUp(context);
    const ids = await findAnswersToHide(context.services.database, viewerId, authorId, limits.commandsTogetherMax);
    const results = await Promise.all(ids.map((postId) => sendCommand(context, { type: 'HideAnswer', postId }, null)));
    const positions = results.flatMap((result) => (result.accepted ? result.position : [])).toSorted(comparePositions);
    const userErrors = results.flatMap((result) => payloadOf(result, 'handle').userErrors).slice(0, 1);
    return { count: positions.length, position: positions.at(-1), userErrors };
  },
};

async function changeThread(input: Input, context: Context, commandFor: (threadId: PostId) => Command) {
  viewerOf(context);
  const post = await findPost(input.id, context);
  if (post === undefined) return refused('post-not-found', 'input', 'id');
  return send(commandFor((await loadStanding(post.id, context)).threadId), post.id, input, context);
}

/** Also across a block: otherwise the author of an answer could keep it from being hidden. */
async function changeAnswer(type: 'HideAnswer' | 'UnhideAnswer', input: Input, context: Context) {
  viewerOf(context);
  const postId = parsePostId(input.id);
  await catchUp(context);
  const line = postId && (await loadLine(postId, context));
  if (line === undefined || line.deleted) return refused('post-not-found', 'input', 'id');
  const isAllowed = type === 'UnhideAnswer' && line.hidden ? line.viewerMayUnhide : line.viewerMayHide;
  if (!isAllowed) return refused(line.unwanted ? 'post-not-found' : 'cannot-hide-answer', 'input', 'id');
  return send({ type, postId: line.id }, line.id, input, context);
}

async function send(command: Command, postId: PostId, { commandId }: Input, context: Context) {
  const result = await sendCommand(context, command, commandId);
  return { ...payloadOf(result, 'id'), ...(result.accepted && { postId }) };
}

async function catchUp(context: Context): Promise<void> {
  await waitForAtLeast(context, ['network'], await context.services.logTail());
}
