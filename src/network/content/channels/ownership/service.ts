import { isProduct } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { findUserId } from '../../../model/lookups.ts';
import { fail } from '../../../model/result.ts';
import { findIneligibleManagers } from '../role-queries.ts';
import type { ChannelView } from '../service/access.ts';
import { type ChannelInput, type ChannelResult, managerOf, sendToChannel } from '../service/send.ts';

export interface TransferInput extends ChannelInput {
  readonly user: string;
}

/** The transfer by the owner or a server key. Only the actor checks the ownership, because only it can recognize a retry. */
export async function handOverChannel(context: Context, { channel, role }: ChannelView, input: TransferInput): Promise<ChannelResult> {
  if (!isProduct(context) && role !== 'MANAGER') return fail('not-a-channel-manager', 'id');
  const userId = await findUserId(input.user, context);
  if (userId === undefined) return fail('user-not-found', 'user');
  const ineligible = await findIneligibleManagers(context.services.database, channel.id);
  return sendToChannel(
    context,
    channel.id,
    { type: 'TransferChannel', ...managerOf(context), userId, ineligible },
    input.commandId,
    'user',
  );
}
