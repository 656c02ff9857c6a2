import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { Clock } from '../../../platform/clock.ts';
import { TimeSlice } from '../../../gateway/live/time-slice.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { FeedItem } from '../../model/live/feed-item.ts';
import { SetsByKey } from '../../../platform/collections/large-collections.ts';
import { changesAccount, otherUserOf } from '../../model/live/account-events.ts';
import type { FeedEvent, LiveUpdates } from '../../model/live/watchers.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { findRestrictedReplies, findThreadIds } from './queries.ts';
import { changesDomainBlocks } from '../../graph/domain-blocks/events.ts';

// A queued event holds only a post id. Its line is read for each viewer at send time, so it is never stale and duplicates are harmless.

export interface ThreadChange {
  readonly position: Position;
  /** Null means that anything in the thread may have changed. */
  readonly postId: PostId | null;
}

type Stream = LiveStream<FeedItem>;

interface Ports {
  readonly database: Queryable;
  readonly clock: Clock;
}

/** A gateway's `threadChanges` subscriptions. */
export class ThreadWatchers {
  readonly #ports: Ports;
  readonly #all = new Set<Stream>();
  readonly #byThreadOrViewer = new SetsByKey<PostId | UserId | null, Stream>();

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  watch(updates: LiveUpdates, viewerId: UserId | null, threadId: PostId): Promise<Stream> {
    return updates.watch('threadChanges', this, (stream, position) => {
      this.#all.add(stream);
      for (const key of [threadId, viewerId]) this.#byThreadOrViewer.add(key, stream);
      stream.begin([toFeedItem({ position, postId: null })]);
      return () => {
        this.#all.delete(stream);
        for (const key of [threadId, viewerId]) this.#byThreadOrViewer.remove(key, stream);
      };
    });
  }

  async onEvents(events: readonly FeedEvent[]): Promise<void> {
    const slice = new TimeSlice(this.#ports.clock);
    for (const [item, streams] of await this.#planDeliveries(events)) {
      for (const stream of streams) {
        stream.push(item);
        await slice.step();
      }
    }
  }

  /** The subscription events to send, each with its recipients. */
  async #planDeliveries(events: readonly FeedEvent[]): Promise<[FeedItem, ReadonlySet<Stream>][]> {
    const { database } = this.#ports;
    const posts = events.flatMap((feedEvent) => changedPostId(feedEvent) ?? []);
    const [threadIds, restrictedIds] =
      posts.length === 0 ? [[], []] : await Promise.all([findThreadIds(database, posts), findRestrictedReplies(database, posts)]);
    const threadByPost = new Map(posts.map((post, index) => [post, threadIds[index]!]));
    return events.flatMap((feedEvent) => {
      const postId = changedPostId(feedEvent);
      const streams = postId === null ? this.#streamsToReload(feedEvent) : this.#byThreadOrViewer.get(threadByPost.get(postId)!);
      // Even the id of a restricted reply is private.
      const disclosedId = restrictedIds.some((id) => id === postId) ? null : postId;
      return streams.size === 0 ? [] : [[toFeedItem({ position: feedEvent.position, postId: disclosedId }), streams]];
    });
  }

  #streamsToReload({ event, user }: FeedEvent): ReadonlySet<Stream> {
    if (event.type === 'AnswerRuleChanged') return this.#byThreadOrViewer.get(event.postId);
    if (changesAccount(event)) return this.#all;
    // A muted user must not notice the mute.
    if (event.type === 'UserBlocked' || event.type === 'UserUnblocked')
      return new Set([...this.#byThreadOrViewer.get(user), ...this.#byThreadOrViewer.get(event.blockedId)]);
    return otherUserOf(event) === undefined && !changesDomainBlocks(event) ? new Set() : this.#byThreadOrViewer.get(user);
  }
}

function changedPostId({ event }: FeedEvent): PostId | null {
  if (event.type === 'PostCreated') return event.inReplyTo && !(event.history && event.details?.migratedId) ? event.postId : null;
  return event.type === 'PostDeleted' || event.type === 'AnswerHidden' || event.type === 'AnswerUnhidden' ? event.postId : null;
}

function toFeedItem(threadChanges: ThreadChange): FeedItem & { readonly threadChanges: ThreadChange } {
  return { loaded: true, isRemoved: false, position: threadChanges.position, threadChanges };
}
