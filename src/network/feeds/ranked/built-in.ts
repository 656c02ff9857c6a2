import type { FeedReason } from '../../../../bin/extension.d.ts';
import type { Context } from '../../model/context.ts';
import { measureAges } from './candidates/describe.ts';
import { authorsOf, findLikes, findRelated } from './candidates/viewer-facts.ts';
import type { Candidate, Feed } from './feed.ts';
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
  score: scoreForYou,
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
async function scoreForYou(context: Context, posts: readonly Candidate[]): Promise<(number | null)[]> {
  const [liked, followed] = await Promise.all([findLikes(context, posts), findRelated(context, 'follows', authorsOf(posts))]);
  const friends = await findRelated(context, 'followedBy', followed);
  const ageHoursOf = measureAges(context.services.clock);
  const entries = posts.map((post, index) => {
    // A post that the viewer has liked is one that they have read.
    const novelty = (liked[index] ? 0.1 : 1) / (1 + ageHoursOf(post) / 48);
    // Reactions have diminishing returns, and a friend's like is worth several of a stranger's.
    const appeal = (friends.has(post.authorId) ? 1.5 : 1) * Math.log2(2 + pointsOf(post) + 3 * post.likedByFollows) * novelty ** 2;
    return { post, index, novelty, appeal };
  });
  const others = entries.filter(({ post }) => post.authorId !== context.viewerId);
  const sortByAppeal = () => others.sort((a, b) => b.appeal - a.appeal);
  const [nextOfAuthor, nextOfReason] = [createCounter(), createCounter()];
  // Someone who posts all day would otherwise take all the good places of their reason.
  for (const entry of sortByAppeal()) entry.appeal /= nextOfAuthor(entry.post.authorId);
  const scores = posts.map((): number | null => null);
  for (const { post, index, novelty } of sortByAppeal()) scores[index] = (shares[post.reason] / nextOfReason(post.reason)) * novelty;
  return scores;
}

/** Returns 1 for the first call with a key, 2 for the second, and so on. */
function createCounter(): (key: string) => number {
  const counts = new Map<string, number>();
  return (key) => counts.set(key, (counts.get(key) ?? 0) + 1).get(key)!;
}
