import { pageRange, type Connection, type PageArguments } from '../../../gateway/connections.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { readPages, type List, type PageRange } from '../../../projections/pages.ts';
import { textArray } from '../../../projections/postgres/database.ts';
import { toUserConnection, userConnection } from '../../graph/relationships/service.ts';
import { isListedLiker, relatedRows } from '../../graph/relationships/user-lists.ts';
import type { Context } from '../../model/context.ts';
import { createPageLoader } from '../../model/loaders/page-loader.ts';
import type { UserRow } from '../../model/rows/user-row.ts';
import { live } from '../../model/sql/live-schema.ts';
import { heart } from '../../../text/emoji.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { describeOfferedEmojis, findOfferedEmoji } from './emojis.ts';
import { reactionEmojis } from './setting.ts';
import { emojiKey } from './tables.ts';

/** @throws BAD_USER_INPUT if the site does not offer the emoji. */
export async function listLikers(
  context: Context,
  postId: PostId,
  args: PageArguments & { readonly emoji?: string | null },
): Promise<Connection<UserRow>> {
  if (typeof args.emoji !== 'string') return userConnection(context, 'likedBy', postId, args);
  const emoji = findOfferedEmoji(context, args.emoji);
  if (emoji === undefined) throw badUserInput(describeOfferedEmojis(context));
  const { database, logId, settings } = context.services;
  const values = [context.viewerId, emoji, textArray(settings.current(reactionEmojis))];
  const read = (posts: readonly PostId[], range: PageRange) => readPages(database, logId, likersByEmoji, relatedRows, range, posts, values);
  const kind = `likedBy/${postId}`;
  const loader = context.loaders.once(`likedBy ${emoji}`, () => createPageLoader(read));
  return toUserConnection(await loader.load(postId, pageRange(args, kind, logId)), logId, kind);
}

/**
 * The likes that are shown with the emoji `$5`, if the site offers those in `$6`. It reads a page for each stored emoji that is shown that
 * way. Comparing rows leaves PostgreSQL no index but the one by emoji, so that it never skips over the likes with other emoji.
 */
const likersByEmoji: List = {
  name: 'likedBy emoji',
  schema: live,
  pageOfAnySize: (order, limit) => `
    select liker.* from (
      select '' as emoji_key where $5 = '${heart}'
      union all select emoji from ${live}.reaction_totals
        where post_id = owner.id and $5 = case when emoji = any($6::text[]) then emoji else '${heart}' end) stored,
    lateral (
      select user_id as other, place, reacted_at as related_at from ${live}.likes
      where post_id = owner.id and ${emojiKey} between emoji_key and emoji_key
        and (${emojiKey}, place) < (emoji_key, $1) and (${emojiKey}, place) > (emoji_key, $2) and ${isListedLiker}
      order by ${emojiKey} ${order}, place ${order} limit ${limit}) liker
    order by place ${order}`,
};
