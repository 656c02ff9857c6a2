import { limits } from '../../../../config/limits.ts';
import { newTimedId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Context } from '../../../model/context.ts';
import { fail, toFailure, toResult, type IdempotentInput, type Result } from '../../../model/result.ts';
import { checkStorable } from '../../../model/storable.ts';
import { normalizeText } from '../../posts/input.ts';
import { sendPostCommand } from '../../posts/rule.ts';
import { preparePost, type CreatePostInput, type PreparedPost } from '../../posts/service/create.ts';
import type { SubmittedPost } from '../queries.ts';
import { parseScheduleId, type ScheduleId } from '../schedule-id.ts';
import { prepareScheduledPost } from './prepare.ts';
import { getScheduledPost } from './read.ts';
import { scheduledPostErrors } from '../errors.ts';
import { inChannel } from '../../posts/details.ts';

const yearMs = 365.25 * 86_400_000;

/** `submitted` stands in for the stored post while the read model lags, or if the post has been published already. */
export type ScheduleResult = Result<{ readonly submitted: SubmittedPost }>;

interface UpdateInput extends IdempotentInput {
  readonly id: string;
  readonly scheduledAt?: number | null;
  readonly text?: string | null;
}

/**
 * Checks a post as `createPost` does, and stores it until `scheduledAt`, in milliseconds since the epoch.
 * @throws UNAUTHENTICATED, FORBIDDEN, BAD_USER_INPUT, RATE_LIMITED
 */
export async function schedulePost(context: Context, input: CreatePostInput, scheduledAt: number): Promise<ScheduleResult> {
  const prepared = await preparePost(context, input);
  if (!prepared.ok) return prepared;
  const scheduleId = newTimedId(context.services.clock, context.services.random) as ScheduleId;
  return save(context, prepared, { type: 'SchedulePost', scheduleId, scheduledAt }, input);
}

/** Changes the time or the text. A post that could not be published is scheduled again. */
export async function updateScheduledPost(context: Context, input: UpdateInput): Promise<ScheduleResult> {
  viewerOf(context);
  checkStorable(input.text ?? '', 'text');
  const scheduleId = parseScheduleId(input.id);
  const current = scheduleId && (await getScheduledPost(context, scheduleId, await context.services.logTail()));
  if (!current) return fail('scheduled-post-not-found', 'id');
  const prepared = await prepareScheduledPost(context, { ...current, text: normalizeText(input.text ?? current.text, context) });
  if (!prepared.ok) return fail(prepared.error.code, 'id');
  const scheduledAt = input.scheduledAt ?? current.scheduledAt;
  return save(context, prepared, { type: 'UpdateScheduledPost', scheduleId, scheduledAt }, input);
}

export async function cancelScheduledPost(context: Context, { id, commandId }: IdempotentInput & { readonly id: string }): Promise<Result> {
  viewerOf(context);
  const scheduleId = parseScheduleId(id);
  if (scheduleId === undefined) return fail('scheduled-post-not-found', 'id');
  return toResult(await sendCommand(context, { type: 'CancelScheduledPost', scheduleId }, commandId), 'id');
}

async function save(
  context: Context,
  { command, draft, targetFailure }: PreparedPost,
  schedule: { readonly type: 'SchedulePost' | 'UpdateScheduledPost'; readonly scheduleId: ScheduleId; readonly scheduledAt: number },
  { commandId }: IdempotentInput,
): Promise<ScheduleResult> {
  const { scheduledAt } = schedule;
  const aheadMs = scheduledAt - context.services.clock.now();
  if (aheadMs > limits.scheduleYearsMax * yearMs) return fail('schedule-too-distant');
  // During a rolling upgrade, the post is stored without its credential, as the older nodes expect.
  const credential = context.hasServerKey && context.services.cluster.understands(6) && { withServerKey: true as const };
  const sent = await sendPostCommand(context, { ...command, ...schedule, ...credential, isPast: aheadMs <= 0 }, draft, commandId);
  if (!sent.ok) return sent;
  const { outcome } = sent;
  if (!outcome.accepted) {
    if (targetFailure && outcome.rejection === 'post-not-found') return { ...targetFailure, commandId: outcome.commandId };
    return outcome.rejection in scheduledPostErrors
      ? { ...fail(outcome.rejection), commandId: outcome.commandId }
      : toFailure(outcome, 'text');
  }
  const { text, inReplyTo, channel } = command;
  const details = { ...command.details, ...(channel && inChannel(channel)) };
  const id = outcome.scheduleId ?? schedule.scheduleId;
  return toResult(outcome, 'text', { submitted: { id, scheduledAt, text, parentId: inReplyTo?.postId ?? null, details, failure: null } });
}
