import type { UserId } from '../../../events/ids.ts';
import type { DataJson } from '../values/data.ts';

/** The accounts whose reactions to a post count in a ranking. */
export interface Tally {
  readonly likes: number;
  readonly reposts: number;
  readonly replies: number;
}

/** What a score can depend on, apart from the viewer. */
export interface CandidateFacts extends Tally {
  readonly channelId: UserId | null;
  /** As in `Post.createdAt`, in milliseconds since the epoch. */
  readonly createdAt: number;
  readonly hasMedia: boolean;
  /** Separated by spaces. */
  readonly topics: string | null;
  /** Null unless the feed reads it. */
  readonly data: DataJson | null;
}

/** A post that a feed may show to a visitor. */
export interface PublicCandidate extends CandidateFacts {
  readonly canBeRecommended: boolean;
}
