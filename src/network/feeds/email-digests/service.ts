import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast, waitForLogTail, type AtLeast } from '../../model/read-your-writes.ts';
import { toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import { findSubscriber } from './queries.ts';

export async function getEmailDigests(context: Context, { atLeast }: AtLeast): Promise<boolean> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return (await findSubscriber(context.services.database, viewerId)) !== undefined;
}

export async function setEmailDigests(
  context: Context,
  { enabled, commandId }: IdempotentInput & { readonly enabled: boolean },
): Promise<Result> {
  return toResult(await sendCommand(context, { type: 'ChooseEmailDigests', enabled }, commandId), 'enabled');
}

/** `userId` must come from `parseUnsubscribeToken`. Repeating the request adds nothing to the log. */
export async function unsubscribe(context: Context, userId: UserId): Promise<void> {
  await waitForLogTail(context.services);
  if ((await findSubscriber(context.services.database, userId)) === undefined) return;
  // The flag lets a suspended user unsubscribe too.
  await sendCommand(context, { type: 'ChooseEmailDigests', enabled: false, byOperator: true }, null, userId);
}
