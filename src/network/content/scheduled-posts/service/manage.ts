import { limits } from '../../../../config/limits.ts';
import { newTimedId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Context } from '../../../model/context.ts';
import { fail, toFailure, toResult, type IdempotentInput, type Result } from '../../../model/result.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import { normalizeText } from '../../posts/input.ts';
import { sendPostCommand } from '../../posts/rule.ts';
import { preparePost, type CreatePostInput, type PreparedPost } from '../../posts/service/create.ts';
import type { ScheduledPost, SubmittedPost } from '../queries.ts';
import { parseScheduleId, type ScheduleId } from '../schedule-id.ts';
import { prepareScheduledPost } from './prepare.ts';
import { getScheduledPost, listScheduledPosts } from './read.ts';
import { scheduledPostErrors } from '../errors.ts';
import { inChannel, isPublicOrUnlisted } from '../../posts/details.ts';
import { applyChanges, hashChanges, type DetailChanges } from './changes.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import type { MediaInput } from '../../../instance/media/service/claim.ts';
import { reviseMentions } from '../../posts/mentions.ts';

const yearMs = 365.25 * 86_400_000;

/** `submitted` stands in for the stored post while the read model lags, or if the post has been published already. */
export type ScheduleResult = Result<{ readonly submitted: SubmittedPost }>;

/** When several devices change a post at once, one of them succeeds in each round. */
const attemptsMax = 5;

interface UpdateInput extends DetailChanges, IdempotentInput {
  readonly id: string;
  readonly scheduledAt?: number | null;
  readonly text?: string | null;
}

/**
 * Checks a post as `createPost` does, and stores it until `scheduledAt`, in milliseconds since the epoch.
 * @throws UNAUTHENTICATED, FORBIDDEN, BAD_USER_INPUT, RATE_LIMITED
 */
export async function schedulePost(context: Context, input: CreatePostInput, scheduledAt: number): Promise<ScheduleResult> {
  if (typeof input.externalId === 'string') throw badUserInput('A scheduled post cannot have an "externalId".');
  const prepared = await preparePost(context, input);
  if (!prepared.ok) return prepared;
  const scheduleId = newTimedId(context.services.clock, context.services.random) as ScheduleId;
  return save(context, prepared, { type: 'SchedulePost', scheduleId, scheduledAt }, input);
}

/** A post that could not be published is scheduled again. */
export async function updateScheduledPost(context: Context, input: UpdateInput): Promise<ScheduleResult> {
  viewerOf(context);
  checkStorable(input.text ?? '', 'text');
  return update(context, input.id, () => input);
}

/**
 * Changes the alt text or focal point of an upload in the scheduled post that has it. Returns undefined if there is no such post.
 * @throws BAD_USER_INPUT
 */
export async function describeScheduledImage(context: Context, image: MediaInput): Promise<ScheduleResult | undefined> {
  const post = (await listScheduledPosts(context)).find(({ details }) => details.media?.some(({ id }) => id === image.id));
  if (post === undefined) return undefined;
  const result = await update(context, post.id, ({ details, failure }) => {
    // An update would schedule it again, which the author has not asked for.
    if (failure) throw badUserInput('The post with this image could not be published. Schedule it again first.');
    return { media: details.media?.map(({ id }) => (id === image.id ? image : { id })) ?? null };
  });
  // Reading the upload must return the new caption too.
  const described = result.ok && result.submitted.details.media?.find(({ id }) => id === image.id);
  if (described) await context.services.images.uploads.saveCaption(viewerOf(context), described);
  return result;
}

/** Applies an input to the latest revision, and starts over if another update gets there first. */
async function update(
  context: Context,
  id: string,
  inputFor: (current: ScheduledPost) => Omit<UpdateInput, 'id'>,
): Promise<ScheduleResult> {
  const scheduleId = parseScheduleId(id);
  for (let attempt = 1; ; attempt += 1) {
    const current = scheduleId && (await getScheduledPost(context, scheduleId, await context.services.logTail()));
    if (!current) return fail('scheduled-post-not-found', 'id');
    const result = await tryUpdate(context, current, inputFor(current));
    if (result.ok || result.error.code !== 'edited-meanwhile' || attempt === attemptsMax) return result;
  }
}

async function tryUpdate(context: Context, current: ScheduledPost, input: Omit<UpdateInput, 'id'>): Promise<ScheduleResult> {
  const changed = await applyChanges(context, current.details, input);
  if (!changed.ok) return changed;
  const text = await normalizeText(input.text ?? current.text, context);
  const mentioned = await reviseMentions(context, { ...current.details, text: current.text }, text);
  if (!mentioned.ok) return mentioned;
  const { mentions: _mentions, resolvedNames: _names, ...details } = changed.details;
  const prepared = await prepareScheduledPost(context, { ...current, text, details: { ...details, ...mentioned.details } });
  if (!prepared.ok) return fail(prepared.error.code, 'id');
  // A restricted post has no quote policy, so the author's default applies if it becomes public.
  const { quotePolicy: _policy, ...withDefaultPolicy } = prepared.command;
  const command = isPublicOrUnlisted(current.details) ? prepared.command : withDefaultPolicy;
  const asked = hashChanges(input);
  const schedule = {
    type: 'UpdateScheduledPost',
    scheduleId: current.id,
    scheduledAt: input.scheduledAt ?? current.scheduledAt,
    // The actor counts a failure as a revision.
    basedOn: current.revision + Number(current.failure !== null),
    ...(asked && { asked }),
  } as const;
  return save(context, { ...prepared, command }, schedule, input);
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
  schedule: { readonly scheduleId: ScheduleId; readonly scheduledAt: number } & (
    | { readonly type: 'SchedulePost' }
    | { readonly type: 'UpdateScheduledPost'; readonly basedOn: number; readonly asked?: string }
  ),
  { commandId }: IdempotentInput,
): Promise<ScheduleResult> {
  const { scheduledAt } = schedule;
  const aheadMs = scheduledAt - context.services.clock.now();
  if (aheadMs > limits.scheduleYearsMax * yearMs) return fail('schedule-too-distant');
  const credential = context.hasServerKey && { withServerKey: true as const };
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
