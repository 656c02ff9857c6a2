import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import { TimeSlice } from '../../../gateway/live/time-slice.ts';
import type { Clock } from '../../../platform/clock.ts';
import { isRecord } from '../../../platform/json.ts';
import type { Logger } from '../../../platform/logger.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Stop, Transport } from '../../../transport/transport.ts';
import { changesAccount, otherUserOf } from '../../model/live/account-events.ts';
import type { FeedItem } from '../../model/live/feed-item.ts';
import type { FeedEvent, LiveUpdates } from '../../model/live/watchers.ts';
import { isChannelId, parseChannelId } from '../../model/values/channel.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { changesPreferences } from '../timelines/subscriptions/delivery-event.ts';
import { findMembersToUpdate } from './queries.ts';

// An event holds only a channel's id. The channel is read for its viewer when the event is sent, so duplicates are harmless.

export interface ChannelChange {
  /** Null means that any of the viewer's channels may have changed. */
  readonly channelId: UserId | null;
}

interface Ports {
  readonly database: Queryable;
  readonly clock: Clock;
  readonly transport: Transport;
  readonly space: string;
  readonly logger: Logger;
}

type Stream = LiveStream<FeedItem>;

const kind = { type: 'ChannelRead', format: 1 };

/** A gateway's `channelActivity` subscriptions. */
export class ChannelWatchers {
  readonly #ports: Ports;
  readonly #subject: string;
  readonly #subscription: Promise<Stop>;
  readonly #byViewer = new Map<UserId, Set<Stream>>();
  /** The position of the live feed. Undefined before the first subscription. */
  #position: Position | undefined;

  constructor(ports: Ports) {
    this.#ports = ports;
    this.#subject = `starling.${ports.space}.read`;
    this.#subscription = ports.transport.subscribe(this.#subject, ({ type, format, body }) => {
      if (type === kind.type && format === kind.format && isRecord(body))
        this.#push(body['user'] as UserId, parseChannelId(String(body['channel'])) ?? null);
    });
    this.#subscription.catch((error: unknown) => ports.logger.warn({ err: error }, 'could not subscribe to read markers of channels'));
  }

  watch(updates: LiveUpdates, viewerId: UserId): Promise<Stream> {
    return updates.watch('channelActivity', this, (stream, position) => {
      const streams = this.#byViewer.get(viewerId) ?? new Set();
      this.#byViewer.set(viewerId, streams.add(stream));
      this.#position = position;
      stream.begin([toFeedItem(position, null)]);
      return () => {
        streams.delete(stream);
        if (streams.size === 0) this.#byViewer.delete(viewerId);
      };
    });
  }

  /** Notifies the user's subscriptions on all gateways that a read marker has moved. Null stands for all channels. */
  publishRead(user: UserId, channel: UserId | null): void {
    this.#ports.transport.publish(this.#subject, { ...kind, body: { user, channel } });
  }

  async onEvents(events: readonly FeedEvent[]): Promise<void> {
    const { database, clock } = this.#ports;
    const viewers = [...this.#byViewer.keys()];
    const postIds = events.flatMap((event) => changedPostId(event) ?? []);
    const members = postIds.length === 0 ? [] : await findMembersToUpdate(database, postIds, viewers);
    const toReload = new Set(events.some(({ event }) => changesAccount(event)) ? viewers : events.flatMap(viewersToReload));
    const changes = [
      ...[...toReload].map((viewerId) => ({ viewerId, channelId: null })),
      ...members.filter(({ viewerId }) => !toReload.has(viewerId)),
    ];
    this.#position = events.at(-1)!.position;
    const slice = new TimeSlice(clock);
    for (const { viewerId, channelId } of changes) {
      this.#push(viewerId, channelId);
      await slice.step();
    }
  }

  async close(): Promise<void> {
    await this.#subscription.then((stop) => stop()).catch(() => undefined);
  }

  #push(viewerId: UserId, channelId: UserId | null): void {
    for (const stream of this.#byViewer.get(viewerId) ?? []) stream.push(toFeedItem(this.#position!, channelId));
  }
}

/** A deletion does not say whether the post was in a channel. */
function changedPostId({ event }: FeedEvent): PostId | undefined {
  if ((event.type === 'PostCreated' && !event.history) || event.type === 'PostEdited') return event.details?.channel && event.postId;
  if (event.type === 'AnswerHidden' || event.type === 'AnswerUnhidden') return event.postId;
  return event.type === 'PostDeleted' || event.type === 'PostRestored' ? event.postId : undefined;
}

/** The live feed reports the start and the end of a membership as a follow and an unfollow by the member. */
function viewersToReload({ event, user }: FeedEvent): UserId[] {
  if (event.type === 'UserBlocked' || event.type === 'UserUnblocked') return [user, event.blockedId];
  if (event.type === 'ThreadLeft' || event.type === 'ThreadRejoined') return [user];
  if (event.type === 'UserMuted' || event.type === 'UserUnmuted' || changesPreferences(event)) return [user];
  return isChannelId(otherUserOf(event) ?? '') ? [user] : [];
}

function toFeedItem(position: Position, channelId: UserId | null): FeedItem & { readonly channelActivity: ChannelChange } {
  return { loaded: true, isRemoved: false, position, channelActivity: { channelId } };
}
