import { numberOf, positionOfNumber } from '../../../events/position.ts';
import type { Context } from '../../../network/model/context.ts';
import type { Payload } from '../../../network/model/graphql/payload.ts';
import { fileReport, parseReason } from '../../../network/moderation/reports/service/file.ts';
import { findTargetAt } from '../../../network/moderation/reports/target-at.ts';
import { accountOf } from '../entities/account.ts';
import { timeOf } from '../entities/time.ts';
import { anyUserAt, postAt } from '../ids.ts';
import { route } from '../route.ts';
import type { Call } from '../route.ts';
import { found } from '../transport/refusal.ts';
import { validating, write } from '../write.ts';
import { idsIn } from './accounts.ts';

/** Each is a report of its own, and counts against the reporter's allowance. */
const statusesMax = 10;

export const reportRoutes = [route('POST reports', 'write:reports', report)];

async function report(call: Call) {
  const { params, context } = call;
  const user = found(await anyUserAt(params.required('account_id'), context));
  const [numbers, rules, comment = ''] = [idsIn(call, statusesMax, 'status_ids'), params.list('rule_ids'), params.text('comment')];
  const category = ['spam', 'legal', 'violation'].find((each) => each === params.text('category')) ?? 'other';
  const reason = await validating(() => parseReason(comment, [category, ...rules.map((rule) => `rule ${rule}`)].join(', ')));
  const { position, statusIds } = await write(context, () => fileAll(user.handle, numbers, reason, context), null);
  return {
    id: numberOf(position!),
    action_taken: false,
    action_taken_at: null,
    category,
    comment,
    forwarded: false,
    created_at: timeOf(context.services.clock.now()),
    status_ids: statusIds,
    rule_ids: rules,
    target_account: await accountOf(user, context),
  };
}

/** Skips statuses that the reporter never had access to. If none remains, the account is reported, so that the report is not lost. */
async function fileAll(
  handle: string,
  numbers: readonly string[],
  reason: string,
  context: Context,
): Promise<Payload & { statusIds: string[] }> {
  const { evidenceLog, logId } = context.services;
  const statusIds: string[] = [];
  let first: Payload | undefined;
  for (const number of numbers) {
    const [visible, position] = [await postAt(number, context), positionOfNumber(logId, number)];
    const target = visible ? { postId: visible.id, author: handle } : position && (await findTargetAt(evidenceLog, position, handle));
    const payload = target && (await fileReport(context, target, reason));
    if (payload?.position === undefined) continue;
    first ??= payload;
    statusIds.push(number);
  }
  return { ...(first ?? (await fileReport(context, { handle }, reason))), statusIds };
}
