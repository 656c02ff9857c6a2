import type { Context } from '../../../network/model/context.ts';
import { reportItems, type ReportedItem } from '../../../network/moderation/reports/service/file.ts';
import { toAccount } from '../entities/account.ts';
import { formatTime } from '../entities/time.ts';
import { findAnyUserByNumericId, findPostByNumericId } from '../ids.ts';
import { route, type Call } from '../route.ts';
import { orNotFound } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';
import { parseIds } from './accounts.ts';
import { isRemoteHandle } from '../../../text/addresses.ts';
import { isSiteFederating } from '../../../network/instance/members-only/federating.ts';

/** Each status becomes a separate report, and counts against the reporter's rate limit. */
const statusesMax = 10;

export const reportRoutes = [route('POST reports', 'write:reports', report)];

async function report(call: Call) {
  const { params, context } = call;
  const user = orNotFound(await findAnyUserByNumericId(params.required('account_id'), context));
  const [statusIds, rules, comment = ''] = [parseIds(call, statusesMax, 'status_ids'), params.list('rule_ids'), params.text('comment')];
  const category = ['spam', 'legal', 'violation'].find((each) => each === params.text('category')) ?? 'other';
  const items = await Promise.all(statusIds.map((numericId) => resolveReportedItem(numericId, context)));
  const forward = params.flag('forward') === true && isRemoteHandle(user.handle) && isSiteFederating(context.services);
  const filing = reportItems(context, {
    handle: user.id,
    items: items.filter((item) => item !== undefined),
    category: [category, ...rules.map((rule) => `rule ${rule}`)].join(', '),
    comment,
    forward,
  });
  const { position, reported } = await completeWrite(context, filing);
  return {
    id: context.services.numericIds.format(position!),
    action_taken: false,
    action_taken_at: null,
    category,
    comment,
    forwarded: forward,
    created_at: formatTime(context.services.clock.now()),
    status_ids: statusIds.filter((_, index) => reported.some((item) => item === items[index])),
    rule_ids: rules,
    target_account: await toAccount(user, context),
  };
}

/** A status that is not a visible post may be a message, or a post that was deleted or hidden since. */
async function resolveReportedItem(numericId: string, context: Context): Promise<ReportedItem | undefined> {
  return (await findPostByNumericId(numericId, context))?.id ?? context.services.numericIds.parse(numericId);
}
