import { limits } from '../../../../config/limits.ts';
import { pageRange, type PageArguments } from '../../../../gateway/connections.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import type { Context } from '../../../model/context.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { readHistory } from '../history.ts';
import { toPostVersion, type PostVersion } from '../versions.ts';
import type { PostChange } from '../watchers.ts';

/** The versions of a post that the viewer may read, newest first. Empty if the post was never edited. */
export async function listPostVersions(context: Context, post: PostRow, args: Pick<PageArguments, 'first'>): Promise<PostVersion[]> {
  const { count } = pageRange(args, 'edits', context.services.logId);
  return (await readHistory(post, count, context)).map((version) => toPostVersion(version, post));
}

/** Subscribes to changes of the given posts or, without `ids`, of the posts in the viewer's home timeline. */
export async function watchPostChanges(
  context: Context,
  { ids }: { readonly ids?: readonly string[] | null } = {},
): Promise<LiveStream<PostChange>> {
  if (ids && ids.length > limits.pageSizeMax) throw badUserInput(`"ids" can have at most ${limits.pageSizeMax} entries.`);
  const { postWatchers, readModel } = context.services;
  const postIds = ids?.flatMap((id) => parsePostId(id) ?? []);
  return postWatchers.watch(ids ? context.viewerId : viewerOf(context), postIds, readModel);
}
