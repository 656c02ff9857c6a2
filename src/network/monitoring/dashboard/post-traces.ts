import type { RecordedCommit } from '../../../events/event-log.ts';
import { isPublicOrUnlisted } from '../../content/posts/details.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { createsRemovedPost } from '../../content/posts/created-removed.ts';

/** The times at which a post passed each stage, in epoch milliseconds. */
export interface PostTrace {
  readonly postId: PostId;
  /** The author's actor accepted the command. */
  readonly createdAt: number;
  /** This gateway received the event from the log. */
  readonly committedAt: number;
  /** The read model contained the post. */
  readonly projectedAt: number;
  /** This gateway sent the post to its subscribers. */
  readonly pushedAt: number;
}

const tracesMax = 10;

/** Traces of the most recent posts. */
export class PostTraces {
  readonly latest: PostTrace[] = [];

  add(commits: readonly RecordedCommit[], times: Omit<PostTrace, 'postId' | 'createdAt'>): void {
    for (const { events, time } of commits.slice(-tracesMax)) {
      if (createsRemovedPost(events)) continue;
      for (const event of events)
        if (event.type === 'PostCreated' && !event.history && isPublicOrUnlisted(event.details))
          this.latest.unshift({ postId: event.postId, createdAt: time, ...times });
    }
    this.latest.splice(tracesMax);
  }
}
