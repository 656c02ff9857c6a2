import { hash } from 'node:crypto';
import { deriveTimedId, type UserId } from '../../../events/ids.ts';
import type { NetworkServices } from '../../model/context.ts';
import type { PostId } from '../../model/values/post-id.ts';

/** Knows which post has one of the product's ids, even after that post was deleted. */
export interface ExternalPosts {
  /** The result reflects all earlier writes. */
  find(
    services: NetworkServices,
    externalId: string,
  ): Promise<{ readonly postId: PostId; readonly authorId: UserId | null; readonly isDeleted?: boolean } | undefined>;
  /** Whether a rejected row of the author or the channel may have made it private, so that the post could reach the wrong readers. */
  isHeld(services: NetworkServices, authorId: UserId, channelId: UserId | undefined): Promise<boolean>;
  /** The id that the post has, apart from its time, if a migration has restored it. */
  restoredId(services: NetworkServices, externalId: string): PostId;
  /** Call this before the post is written. It has no effect unless the post follows. */
  announce(services: NetworkServices, externalId: string, postId: PostId): Promise<void>;
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    readonly externalPosts: ExternalPosts;
  }
}

/** An actor ignores such an id if it has seen it with any time. This derivation must therefore never change. */
export function externalPostId(authorId: UserId, externalId: string, time: number): PostId {
  return deriveTimedId(time, hash('sha256', `migrated ${authorId} ${externalId}`, 'buffer')) as PostId;
}
