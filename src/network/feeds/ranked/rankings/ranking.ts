import type { UserId } from '../../../../events/ids.ts';
import type { PostId } from '../../../model/values/post-id.ts';

/** Rankings are stored with the index of each reason, and gateways of two releases share them. Add new reasons at the end. */
const reasons = ['FOLLOWED', 'REPOSTED', 'LIKED', 'POPULAR', 'RECENT'] as const;
export type Reason = (typeof reasons)[number];

/** A post in a ranking. */
export interface RankedPost {
  readonly id: PostId;
  readonly reason: Reason;
  /** The user who reposted or liked it. */
  readonly reasonUserId: UserId | null;
  /** The viewer chose neither its author nor its channel, so it has to pass `canBeRecommended`. */
  readonly isRecommended: boolean;
}

// Each post is stored as: flags (1) | id (16) | id of the user, if there is one (16). The low bits of the flags hold the reason.
const [reasonMask, recommendedFlag, userFlag] = [0x0f, 0x10, 0x20];
const idBytes = 16;

/** An ordered list of posts in its stored form. A page decodes only the posts that it needs. */
export class Ranking {
  readonly bytes: Buffer;
  readonly length: number;

  constructor(bytes: Buffer) {
    let length = 0;
    for (let at = 0; at < bytes.length; at = nextAfter(bytes, at)) length += 1;
    this.bytes = bytes;
    this.length = length;
  }

  static of(posts: readonly RankedPost[]): Ranking {
    const hex = posts.map(({ id, reason, reasonUserId, isRecommended }) => {
      const flags = reasons.indexOf(reason) | (isRecommended ? recommendedFlag : 0) | (reasonUserId ? userFlag : 0);
      return `${flags.toString(16).padStart(2, '0')}${id}${reasonUserId ?? ''}`;
    });
    return new Ranking(Buffer.from(hex.join('').replaceAll('-', ''), 'hex'));
  }

  /** Each post comes with its `rank`, which is its index in the whole ranking. */
  slice(start: number, end: number): (RankedPost & { readonly rank: number })[] {
    const { bytes } = this;
    const posts = [];
    for (let rank = 0, at = 0; rank < Math.min(end, this.length); rank += 1, at = nextAfter(bytes, at)) {
      if (rank < start) continue;
      const flags = bytes[at]!;
      posts.push({
        rank,
        id: readId(bytes, at + 1) as PostId,
        reason: reasons[flags & reasonMask] ?? 'POPULAR',
        reasonUserId: flags & userFlag ? (readId(bytes, at + 1 + idBytes) as UserId) : null,
        isRecommended: (flags & recommendedFlag) !== 0,
      });
    }
    return posts;
  }
}

const nextAfter = (bytes: Buffer, at: number): number => at + 1 + (bytes[at]! & userFlag ? 2 : 1) * idBytes;

const readId = (bytes: Buffer, at: number): string =>
  bytes.toString('hex', at, at + idBytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
