import type { RecordedCommit } from '../../../events/event-log.ts';
import { isPublicOrUnlisted } from '../../content/posts/details.ts';
import type { PostId } from '../../model/post-id.ts';

/** What became of one post, in milliseconds since the epoch. */
export interface PostTrace {
  readonly postId: PostId;
  /** Its author's actor decided. */
  readonly createdAt: number;
  /** This gateway heard of it from the log. */
  readonly committedAt: number;
  /** It could be read. */
  readonly projectedAt: number;
  /** This gateway had handed it to its subscribers. */
  readonly pushedAt: number;
}

const keptMax = 10;

/** The way of the newest posts through the system. */
export class PostTraces {
  readonly latest: PostTrace[] = [];

  add(commits: readonly RecordedCommit[], times: Omit<PostTrace, 'postId' | 'createdAt'>): void {
    for (const { events, time } of commits.slice(-keptMax)) {
      for (const event of events)
        if (event.type === 'PostCreated' && !event.history && isPublicOrUnlisted(event.details))
          this.latest.unshift({ postId: event.postId, createdAt: time, ...times });
    }
    this.latest.splice(keptMax);
  }
}
