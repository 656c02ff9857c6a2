import type { FeedPost, FeedReason } from '../../../../bin/extension.d.ts';
import { describeCandidates } from './candidates/describe.ts';
import type { Feed } from './feed.ts';
import { pointsOf } from './popularity/tally.ts';

const top: Feed = {
  sources: ['popular'],
  period: 'WEEK',
  onlyPopular: true,
  score: async (_, candidates) => candidates.map((post) => pointsOf(post) || null),
};

const forYou: Feed = {
  sources: ['home', 'liked', 'popular'],
  postsPerAuthor: 3,
  score: async (context, candidates) => scoreForYou(await describeCandidates(context, candidates)),
};

export const builtInFeeds: ReadonlyMap<string, Feed> = new Map([
  ['top', top],
  ['for-you', forYou],
]);

/** The relative share of the feed that each reason gets, while it has posts of similar age. */
const shares: Readonly<Record<FeedReason, number>> = { FOLLOWED: 10, LIKED: 5, POPULAR: 5, REPOSTED: 3, RECENT: 2 };

/**
 * Posts compete only with those that have the same reason, and the reasons then take turns. One score for all would let the site's most
 * popular posts bury the viewer's friends on a large site, and disappear behind them on a small one.
 */
function scoreForYou(posts: readonly FeedPost[]): (number | null)[] {
  const byAppeal = (items: readonly { post: FeedPost; appeal: number }[]) => items.toSorted((a, b) => b.appeal - a.appeal);
  const [nextOfAuthor, nextOfReason] = [createCounter(), createCounter()];
  const others = posts.filter((post) => !post.isOwn).map((post) => ({ post, appeal: appealOf(post) }));
  // Someone who posts all day would otherwise take all the good places of their reason.
  const varied = byAppeal(others).map(({ post, appeal }) => ({ post, appeal: appeal / nextOfAuthor(post.userId) }));
  const scores = new Map(byAppeal(varied).map(({ post }) => [post, (shares[post.reason] / nextOfReason(post.reason)) * noveltyOf(post)]));
  return posts.map((post) => scores.get(post) ?? null);
}

/** Reactions have diminishing returns, and a friend's like is worth several of a stranger's. */
function appealOf(post: FeedPost): number {
  const closeness = post.viewerFollows && post.followsViewer ? 1.5 : 1;
  return closeness * Math.log2(2 + pointsOf(post) + 3 * post.likedByFollows) * noveltyOf(post) ** 2;
}

/** A post that the viewer has liked is one that they have read. */
const noveltyOf = ({ ageHours, viewerLikes }: FeedPost): number => (viewerLikes ? 0.1 : 1) / (1 + ageHours / 48);

/** Returns 1 for the first call with a key, 2 for the second, and so on. */
function createCounter(): (key: string) => number {
  const counts = new Map<string, number>();
  return (key) => counts.set(key, (counts.get(key) ?? 0) + 1).get(key)!;
}
