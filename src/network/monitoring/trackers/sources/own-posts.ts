import type { EventLog, RecordedCommit } from '../../../../events/event-log.ts';
import { streamOwner } from '../../../../events/ids.ts';
import { lastPositionOf, packPosition, unpackPosition, type Position } from '../../../../events/position.ts';
import { BatchBuilder, type Batch, type Source } from '../message.ts';
import { isPublic } from '../../../content/posts/details.ts';
import { createsRemovedPost } from '../../../content/posts/created-removed.ts';

/**
 * Reads this site's public posts from the event log. The cursor is a position without the log id, so it stays valid after a restore.
 * `untilReadable` waits for the read models, so that subscribers never receive a post that they cannot query yet.
 */
export function ownPosts(log: EventLog, untilReadable: (position: Position, signal: AbortSignal) => Promise<void>): Source {
  return {
    async *read(cursor, signal) {
      // An empty cursor means that the log was empty.
      const after = cursor ? unpackPosition(log.id, cursor) : undefined;
      for await (const commits of log.subscribe(after ?? 'start', signal)) {
        const last = lastPositionOf(log.id, commits.at(-1)!);
        await untilReadable(last, signal);
        yield toBatch(commits, packPosition(last).toString());
      }
    },
    now: async () => {
      const tail = await log.tail();
      return tail === undefined ? '' : packPosition(tail.position).toString();
    },
  };
}

function toBatch(commits: readonly RecordedCommit[], cursor: string): Batch {
  const batch = new BatchBuilder();
  for (const { stream, time, events } of commits) {
    if (createsRemovedPost(events)) continue;
    const author = streamOwner(stream);
    for (const event of events) {
      if (event.type === 'PostDeleted' || event.type === 'PostNarrowed') batch.delete(event.postId);
      if (event.type === 'AccountDeleted' && author !== undefined) batch.deleteAuthor(author);
      if (event.type !== 'PostCreated' || event.history || event.details?.remote || author === undefined || !isPublic(event.details))
        continue;
      batch.add({ id: event.postId, postId: event.postId, authorId: author, authorName: '', text: event.text, createdAt: time });
    }
  }
  return batch.build(cursor);
}
