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
import type { PostChannel } from '../../model/values/channel.ts';
import { findRestrictedReplies, findShutOut, findThreadIds, type ChannelReader } from './queries.ts';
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
  /** The subscriptions to threads in channels. */
  readonly #readers = new WeakMap<Stream, ChannelReader & { readonly stream: Stream }>();

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  watch(updates: LiveUpdates, viewerId: UserId | null, threadId: PostId, channel: PostChannel | undefined): Promise<Stream> {
    return updates.watch('threadChanges', this, (stream, position) => {
      this.#all.add(stream);
      if (channel) this.#readers.set(stream, { viewerId, channel, stream });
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
  async #planDeliveries(events: readonly FeedEvent[]): Promise<[FeedItem, Iterable<Stream>][]> {
    const { database } = this.#ports;
    const posts = events.flatMap((feedEvent) => changedPostId(feedEvent) ?? []);
    const [threadIds, restrictedIds] =
      posts.length === 0 ? [[], []] : await Promise.all([findThreadIds(database, posts), findRestrictedReplies(database, posts)]);
    const threadByPost = new Map(posts.map((post, index) => [post, threadIds[index]!]));
    const ruleChanges = events.flatMap((feedEvent) => threadWithNewRules(feedEvent) ?? []);
    const recipients = await this.#findRecipients(new Set([...threadIds, ...ruleChanges]));
    return events.flatMap((feedEvent): [FeedItem, Iterable<Stream>][] => {
      const { event, position } = feedEvent;
      const reload = toFeedItem({ position, postId: null });
      const threadId = threadWithNewRules(feedEvent);
      if (threadId) return [[reload, recipients.get(threadId)!]];
      const postId = changedPostId(feedEvent);
      if (postId === null) return [[reload, this.#streamsToReload(feedEvent)]];
      const line = toFeedItem({ position, postId });
      const streams = recipients.get(threadByPost.get(postId)!)!;
      if (!restrictedIds.some((id) => id === postId)) return [[line, streams]];
      // Even the id of a restricted reply is private, except among the readers of its channel.
      const channel = event.type === 'PostCreated' ? event.details?.channel : undefined;
      return streams.map((stream) => [channel && this.#readers.get(stream)?.channel.id === channel.id ? line : reload, [stream]]);
    });
  }

  /** The subscriptions to each thread. Someone who has lost access to its channel must not notice any activity. */
  async #findRecipients(threadIds: ReadonlySet<PostId>): Promise<Map<PostId, Stream[]>> {
    const streamsOf = (id: PostId) => [...this.#byThreadOrViewer.get(id)];
    const readers = [...threadIds].flatMap(streamsOf).flatMap((stream) => this.#readers.get(stream) ?? []);
    const allowed = new Set(readers);
    for (const reader of await findShutOut(this.#ports.database, readers)) allowed.delete(reader);
    // A subscription that began during the query is unchecked, and its first event already makes it query these changes.
    const isRecipient = (stream: Stream) => !this.#readers.has(stream) || allowed.has(this.#readers.get(stream)!);
    return new Map([...threadIds].map((id) => [id, streamsOf(id).filter(isRecipient)]));
  }

  #streamsToReload({ event, user }: FeedEvent): Iterable<Stream> {
    if (changesAccount(event)) return this.#all;
    // A muted user must not notice the mute.
    if (event.type === 'UserBlocked' || event.type === 'UserUnblocked')
      return new Set([...this.#byThreadOrViewer.get(user), ...this.#byThreadOrViewer.get(event.blockedId)]);
    return otherUserOf(event) === undefined && !changesDomainBlocks(event) ? new Set() : this.#byThreadOrViewer.get(user);
  }
}

function changedPostId({ event }: FeedEvent): PostId | null {
  if (event.type === 'PostCreated') return event.inReplyTo && !(event.history && event.details?.migratedId) ? event.postId : null;
  return event.type === 'PostDeleted' ||
    event.type === 'PostRestored' ||
    event.type === 'PostNarrowed' ||
    event.type === 'AnswerHidden' ||
    event.type === 'AnswerUnhidden'
    ? event.postId
    : null;
}

function threadWithNewRules({ event }: FeedEvent): PostId | null {
  if (event.type === 'ThreadLocked' || event.type === 'ThreadUnlocked') return event.threadId;
  return event.type === 'AnswerRuleChanged' ? event.postId : null;
}

function toFeedItem(threadChanges: ThreadChange): FeedItem & { readonly threadChanges: ThreadChange } {
  return { loaded: true, isRemoved: false, position: threadChanges.position, threadChanges };
}
