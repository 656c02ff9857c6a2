import { numberOf } from '../../../events/position.ts';
import type { Context } from '../../context.ts';
import { reports } from '../../reports/api.ts';
import { accountOf } from '../entities/account.ts';
import { timeOf } from '../entities/time.ts';
import { postAt, userAt } from '../ids.ts';
import { messageAt } from '../messages.ts';
import { route } from '../route.ts';
import type { Call } from '../route.ts';
import { found } from '../transport/refusal.ts';
import { write } from '../write.ts';
import { idsIn } from './accounts.ts';

/** Each is a report of its own, and counts against the reporter's allowance. */
const statusesMax = 10;

export const reportRoutes = [route('POST reports', 'write:reports', report)];

async function report(call: Call) {
  const { params, context } = call;
  const user = found(await userAt(params.required('account_id'), context));
  const [numbers, rules, comment = ''] = [idsIn(call, statusesMax, 'status_ids'), params.list('rule_ids'), params.text('comment')];
  const category = ['spam', 'legal', 'violation'].find((each) => each === params.text('category')) ?? 'other';
  const reason = `${[category, ...rules.map((rule) => `rule ${rule}`)].join(', ')}${comment && `: ${comment}`}`;
  const [first = { handle: user.handle }, ...others] = await Promise.all(numbers.map((number) => reportedAt(number, context)));
  const { position } = await write(context, reports.Mutation.report, { ...first, reason });
  for (const other of others) await write(context, reports.Mutation.report, { ...other, reason });
  return {
    id: numberOf(position!),
    action_taken: false,
    action_taken_at: null,
    category,
    comment,
    forwarded: false,
    created_at: timeOf(context.services.clock.now()),
    status_ids: numbers,
    rule_ids: rules,
    target_account: await accountOf(user, context),
  };
}

async function reportedAt(number: string, context: Context) {
  const post = await postAt(number, context);
  return post ? { postId: post.id } : { messageId: found(await messageAt(number, context)).id };
}
