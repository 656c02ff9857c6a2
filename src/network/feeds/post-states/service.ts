import { limits } from '../../../config/limits.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import type { Context } from '../../model/context.ts';
import type { FeedItem } from '../../model/live/feed-item.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { parsePostId } from '../../model/values/post-id.ts';

/** @throws BAD_USER_INPUT */
export async function watchPostStates(
  { services, viewerId }: Context,
  { ids }: { readonly ids: readonly string[] },
): Promise<LiveStream<FeedItem>> {
  if (ids.length > limits.pageSizeMax) throw badUserInput(`"ids" can have at most ${limits.pageSizeMax} entries.`);
  // Otherwise, a post that the client has just created could be reported as gone.
  await waitForLogTail(services);
  return services.postStateWatchers.watch(services.liveUpdates, viewerId, ids, async (text) => {
    const id = parsePostId(text);
    // The read model batches the lookups of all subscribers.
    return id === undefined ? null : (await services.readModel.postsById([{ id, viewer: viewerId }]))[0]!;
  });
}
