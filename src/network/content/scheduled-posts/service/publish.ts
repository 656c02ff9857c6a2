import { sendCommand } from '../../../../gateway/send-command.ts';
import type { Context } from '../../../model/context.ts';
import { toResult, fail, type Result } from '../../../model/result.ts';
import { requestPreview } from '../../link-previews/request.ts';
import { sendPostCommand } from '../../posts/rule.ts';
import type { ScheduledPost } from '../queries.ts';
import { prepareScheduledPost } from './prepare.ts';
import { limits } from '../../../../config/limits.ts';
import { fellDueInLostTime, rewinds } from '../../../instance/rewinds/setting.ts';
import { unpackCommitNumber } from '../../../../events/position.ts';

/**
 * Publishes one of the viewer's scheduled posts, or records why it is no longer allowed.
 * @throws if the problem is temporary, such as a rate limit or an unavailable node. It is safe to try again.
 */
export async function publishScheduledPost(context: Context, scheduled: ScheduledPost): Promise<void> {
  const result = await tryToPublish({ ...context, hasServerKey: scheduled.withServerKey }, scheduled);
  if (result.ok || result.error.code === 'scheduled-post-not-found') return;
  const { id: scheduleId, revision } = scheduled;
  const { code, message } = result.error;
  const hasMessage = code === 'post-rejected' && typeof message === 'object';
  const reason = hasMessage && { ruleMessage: toStorable(message.message) };
  await sendCommand(context, { type: 'FailScheduledPost', scheduleId, revision, code, ...reason, byOperator: true }, null);
}

const toStorable = (message: string): string => message.slice(0, limits.ruleMessageLengthMax).replaceAll(/[\0\p{Surrogate}]/gu, '\uFFFD');

async function tryToPublish(context: Context, scheduled: ScheduledPost): Promise<Result> {
  const { value: all } = await context.services.settings.refresh(rewinds);
  if (fellDueInLostTime(all, unpackCommitNumber(scheduled.place), scheduled.scheduledAt)) return fail('schedule-interrupted');
  const prepared = await prepareScheduledPost(context, scheduled);
  if (!prepared.ok) return prepared;
  const command = { ...prepared.command, type: 'PublishScheduledPost', scheduleId: scheduled.id, revision: scheduled.revision } as const;
  const sent = await sendPostCommand(context, command, prepared.draft, null);
  if (sent.ok && sent.outcome.accepted) await requestPreview(context, command.postId, command, sent.outcome.position);
  return sent.ok ? toResult(sent.outcome, 'text') : sent;
}
