import type { FeedPost } from '../../../../../bin/extension.d.ts';
import { all } from '../../../../platform/maybe-promise.ts';
import type { Context } from '../../../model/context.ts';
import { decodeData } from '../../../model/values/data.ts';
import type { Candidate } from '../feed.ts';
import { findLatestLikes } from './queries.ts';

const minuteMs = 60_000;

/** What a score function sees of each candidate. The objects are new, so an extension that changes them affects no other request. */
export async function describeCandidates({ services, loaders, viewerId }: Context, candidates: readonly Candidate[]): Promise<FeedPost[]> {
  const authors = viewerId === null ? [] : [...new Set(candidates.map(({ authorId }) => authorId))];
  const authorsWith = async (relation: 'follows' | 'followedBy') => {
    const flags = await all(authors.map((author) => loaders.shownRelation(author, relation)));
    return new Set(authors.filter((_, index) => flags[index]));
  };
  const [followed, followers, liked] = await Promise.all([
    authorsWith('follows'),
    authorsWith('followedBy'),
    viewerId && findLatestLikes(services.database, viewerId),
  ]);
  // With a clock that moves in steps, requests in the same minute usually get the same order, which is stored once.
  const now = Math.ceil(services.clock.now() / minuteMs) * minuteMs;
  return candidates.map((post) => ({
    id: post.id,
    userId: post.authorId,
    channelId: post.channelId,
    ageHours: Math.max(0, now - post.createdAt) / 3_600_000,
    likes: post.likes,
    reposts: post.reposts,
    replies: post.replies,
    hasMedia: post.hasMedia,
    topics: post.topics?.split(' ') ?? [],
    data: decodeData(post.data),
    reason: post.reason,
    likedByFollows: post.likedByFollows,
    viewerLikes: liked?.has(post.id) ?? false,
    isOwn: post.authorId === viewerId,
    viewerFollows: followed.has(post.authorId),
    followsViewer: followers.has(post.authorId),
  }));
}
