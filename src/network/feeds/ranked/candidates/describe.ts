import type { FeedPost } from '../../../../../bin/extension.d.ts';
import type { Clock } from '../../../../platform/clock.ts';
import type { Context } from '../../../model/context.ts';
import { decodeData } from '../../../model/values/data.ts';
import type { Candidate } from '../feed.ts';
import { authorsOf, findLikes, findRelated } from './viewer-facts.ts';

const minuteMs = 60_000;

/** What an extension sees of each candidate. The objects are new, so an extension that changes them affects no other request. */
export async function describeCandidates(context: Context, candidates: readonly Candidate[]): Promise<FeedPost[]> {
  const authors = authorsOf(candidates);
  const [followed, followers, liked] = await Promise.all([
    findRelated(context, 'follows', authors),
    findRelated(context, 'followedBy', authors),
    findLikes(context, candidates),
  ]);
  const ageHoursOf = measureAges(context.services.clock);
  return candidates.map((post, index) => ({
    id: post.id,
    userId: post.authorId,
    channelId: post.channelId,
    ageHours: ageHoursOf(post),
    likes: post.likes,
    reposts: post.reposts,
    replies: post.replies,
    hasMedia: post.hasMedia,
    topics: post.topics?.split(' ') ?? [],
    data: decodeData(post.data),
    reason: post.reason,
    likedByFollows: post.likedByFollows,
    viewerLikes: liked[index]!,
    isOwn: post.authorId === context.viewerId,
    viewerFollows: followed.has(post.authorId),
    followsViewer: followers.has(post.authorId),
  }));
}

/** Returns ages in hours. They move in steps, so requests in the same minute usually get the same order, which is stored once. */
export function measureAges(clock: Clock): (post: Candidate) => number {
  const now = Math.ceil(clock.now() / minuteMs) * minuteMs;
  return ({ createdAt }) => Math.max(0, now - createdAt) / 3_600_000;
}
