import type { FeedPeriod, FeedSource } from '../../../../bin/extension.d.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Context } from '../../model/context.ts';
import type { CandidateFacts } from '../../model/rows/candidate-facts.ts';
import type { RankedPost } from './rankings/ranking.ts';

/** A built-in feed, or one that an extension declares. */
export interface Feed {
  readonly sources: readonly FeedSource[];
  /** The default period. Without one, posts of any age can be among a source's newest. */
  readonly period?: FeedPeriod | undefined;
  /** Takes only the popular posts of each source, and not its newest. */
  readonly onlyPopular?: boolean;
  /** Loads `Candidate.data`, which can be large. */
  readonly readsData?: boolean;
  /** The most posts by one author among any 20 consecutive ones. */
  readonly postsPerAuthor?: number | undefined;
  /** Returns one score for each candidate, or null to leave it out. Equal scores keep the order of the candidates, which is newest first. */
  score(context: Context, candidates: readonly Candidate[]): Promise<readonly (number | null)[]>;
}

/** A post that a source has found. */
export interface FoundPost extends RankedPost {
  readonly authorId: UserId;
  /** How many of the users whom the viewer follows have recently liked it. */
  readonly likedByFollows: number;
}

/** A post that may be ranked. It is never a reply. */
export interface Candidate extends FoundPost, CandidateFacts {}

/** Copies field by field, so that all candidates have the same hidden class in V8. */
export const toCandidate = (post: FoundPost, facts: CandidateFacts): Candidate => ({
  id: post.id,
  authorId: post.authorId,
  reason: post.reason,
  reasonUserId: post.reasonUserId,
  isRecommended: post.isRecommended,
  likedByFollows: post.likedByFollows,
  channelId: facts.channelId,
  createdAt: facts.createdAt,
  hasMedia: facts.hasMedia,
  topics: facts.topics,
  data: facts.data,
  likes: facts.likes,
  reposts: facts.reposts,
  replies: facts.replies,
});
