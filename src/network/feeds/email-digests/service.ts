import type { UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Context } from '../../model/context.ts';
import { waitForAtLeast, waitForLogTail, type AtLeast } from '../../model/read-your-writes.ts';
import { toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import { findSubscriber } from './queries.ts';

interface DigestChoice {
  readonly enabled: boolean;
  readonly includeChannels: boolean;
}

export async function getEmailDigests(context: Context, { atLeast }: AtLeast): Promise<DigestChoice> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  const subscriber = await findSubscriber(context.services.database, viewerId);
  return { enabled: subscriber !== undefined, includeChannels: subscriber?.includesChannels ?? false };
}

export async function setEmailDigests(
  context: Context,
  { enabled, includeChannels, commandId }: IdempotentInput & { readonly enabled: boolean; readonly includeChannels?: boolean | null },
): Promise<Result> {
  const channels = enabled && includeChannels !== false ? ({ includesChannels: true } as const) : {};
  return toResult(await sendCommand(context, { type: 'ChooseEmailDigests', enabled, ...channels }, commandId), 'enabled');
}

/** `userId` must come from `parseUnsubscribeToken`. Repeating the request adds nothing to the log. */
export async function unsubscribe(context: Context, userId: UserId): Promise<void> {
  await waitForLogTail(context.services);
  if ((await findSubscriber(context.services.database, userId)) === undefined) return;
  // The flag lets a suspended user unsubscribe too.
  await sendCommand(context, { type: 'ChooseEmailDigests', enabled: false, byOperator: true }, null, userId);
}
