import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Context } from '../../../model/context.ts';
import { fail, type Failure } from '../../../model/result.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { predatesNewManager } from '../role-queries.ts';
import { hasOwnersRights, type ChannelView } from './access.ts';

/**
 * A removed post cannot be brought back, so a new manager could destroy a channel without deleting it. At first, they can therefore remove only
 * the posts and members that came after their promotion. The viewer is a manager or the product.
 */
export async function checkProbation(
  context: Context,
  view: ChannelView,
  target: { readonly postId: PostId } | { readonly memberId: UserId },
  field: string,
): Promise<Failure | undefined> {
  if (hasOwnersRights(context, view)) return undefined;
  const { database, clock } = context.services;
  const manager = { channelId: view.channel.id, userId: context.viewerId!, promotedAfter: clock.now() - limits.channelProbationMs };
  return (await predatesNewManager(database, manager, target)) ? fail('new-channel-manager', field) : undefined;
}
