import { addedRows, type Recreation } from '../../model/declarations/loss-rule.ts';
import type { AnyEvent, Withdrawal } from '../../model/declarations/undo-rule.ts';
import { heart } from '../../../text/emoji.ts';

/** A recovery may lose a new like, but it brings back neither a like that was removed nor an emoji that was replaced. */
export const keepLikeChanges: Withdrawal = {
  describe: ({ type }) => ({ noun: type === 'PostLiked' ? 'changed reaction' : 'removed like' }),
  repeat({ kept, later }) {
    const atPoint = foldLikes(kept);
    const atEnd = foldLikes(later, new Map(atPoint));
    return (event) => {
      const [before, after] = [atPoint.get(event['postId']), atEnd.get(event['postId'])!];
      if (before?.emoji === undefined || after.decidedBy !== event || after.emoji === before.emoji) return [];
      return [after.emoji === undefined ? event : { ...after.last, emoji: after.emoji }];
    };
  },
};

interface Like {
  /** Undefined if the like was removed. */
  readonly emoji: unknown;
  readonly last: AnyEvent;
  /** The last event that removed the like or named an emoji. */
  readonly decidedBy: AnyEvent | undefined;
}

function foldLikes(events: readonly AnyEvent[], byPost = new Map<unknown, Like>()): Map<unknown, Like> {
  for (const event of events) {
    const { type, postId, emoji } = event;
    if (type !== 'PostLiked' && type !== 'PostUnliked') continue;
    const known = byPost.get(postId);
    const isPlain = type === 'PostLiked' && emoji === undefined;
    byPost.set(postId, { emoji: isPlain ? (known?.emoji ?? heart) : emoji, last: event, decidedBy: isPlain ? known?.decidedBy : event });
  }
  return byPost;
}

/** The tables of an earlier release have no column for the emoji. */
const likeColumns = `user_id, post_id, coalesce(to_jsonb(likes) ->> 'emoji', '${heart}') as emoji`;

export const recreateEmojis: Recreation = {
  recreate: [
    `select user_id as owner, post_id as "postId", author_id as "authorId", channel_id as "channelId", changed.emoji
      from (${addedRows('likes', likeColumns)}) changed join rebuilt.likes using (user_id, post_id) join rebuilt.posts on id = post_id`,
  ],
  otherwise: 'harmless',
};
