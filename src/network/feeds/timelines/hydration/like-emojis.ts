import type { EmojiCounts } from '../../../model/rows/post-row.ts';
import { heart } from '../../../../text/emoji.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { EventOf } from '../../../../events/event-types.ts';
import type { reactionEvents } from '../../../content/reactions/events.ts';

export type LikeEvent = EventOf<typeof reactionEvents, 'PostLiked' | 'PostUnliked'>;

/** An upper estimate for an entry of the `Map`. */
const bytesPerLike = 150;

/** The emoji of one user's likes, for the posts with the greatest ids. It stores no hearts, which are most likes. */
export class LikeEmojis {
  #byPost: Map<PostId, string> | undefined;
  /** The smallest id that was read, if there may be smaller ones. */
  readonly #floor: PostId | undefined;

  /** `likes` are in descending order. If there are `countMax` of them, the user may have more. */
  constructor(likes: readonly (readonly [PostId, string])[] | null, countMax: number) {
    this.#byPost = likes ? new Map(likes) : undefined;
    this.#floor = likes?.[countMax - 1]?.[0];
  }

  get bytes(): number {
    return bytesPerLike * (this.#byPost?.size ?? 0);
  }

  /** The emoji that the user's like of the post has, if there is one. Undefined if that is unknown. */
  get(id: PostId): string | undefined {
    return this.#byPost?.get(id) ?? (this.#isRead(id) ? heart : undefined);
  }

  apply(event: LikeEvent): void {
    const emoji = event.type === 'PostLiked' ? event.emoji : heart;
    if (emoji === heart && this.#isRead(event.postId)) this.#byPost?.delete(event.postId);
    else if (emoji !== undefined) (this.#byPost ??= new Map()).set(event.postId, emoji);
  }

  #isRead(id: PostId): boolean {
    return this.#floor === undefined || id >= this.#floor;
  }
}

/** Moves one like between two emoji. Null stands for no like. */
export function moveLike(counts: EmojiCounts | undefined, from: string | null, to: string | null): EmojiCounts | undefined {
  const changes = (
    [
      [from, -1],
      [to, 1],
    ] as const
  ).filter(([emoji]) => emoji !== null && emoji !== heart);
  if (changes.length === 0) return counts;
  const moved = { ...counts };
  for (const [emoji, change] of changes) moved[emoji!] = (moved[emoji!] ?? 0) + change;
  const left = Object.entries(moved).filter(([, count]) => count > 0);
  return left.length > 0 ? Object.fromEntries(left) : undefined;
}
