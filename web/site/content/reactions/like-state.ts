import type { Post } from '../../model/fragments.generated.ts';

export const heart = '❤️';

type LikeState = Pick<Post, 'likeCount' | 'reactions' | 'viewerReaction'>;

/** The post's likes after the viewer's has become `chosen`, or has been removed if that is null. */
export function withViewerReaction({ reactions, viewerReaction }: LikeState, chosen: string | null): LikeState {
  const counts = new Map(reactions.map(({ emoji, count }) => [emoji, count]));
  if (viewerReaction) counts.set(viewerReaction, (counts.get(viewerReaction) ?? 1) - 1);
  if (chosen) counts.set(chosen, (counts.get(chosen) ?? 0) + 1);
  const next = [...counts].flatMap(([emoji, count]) => (count > 0 ? { emoji, count } : [])).toSorted((a, b) => b.count - a.count);
  return { likeCount: next.reduce((sum, { count }) => sum + count, 0), reactions: next, viewerReaction: chosen };
}
