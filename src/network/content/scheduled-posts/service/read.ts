import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import { selectByAuthor, selectById, type ScheduledPost } from '../queries.ts';
import type { ScheduleId } from '../schedule-id.ts';

/** Returns the viewer's scheduled posts, earliest first. */
export async function listScheduledPosts(context: Context, { atLeast }: AtLeast = {}): Promise<readonly ScheduledPost[]> {
  const author = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return selectByAuthor(context.services.database, author);
}

export async function getScheduledPost(context: Context, id: ScheduleId, atLeast?: AtLeast['atLeast']): Promise<ScheduledPost | undefined> {
  const author = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return selectById(context.services.database, author, id);
}
