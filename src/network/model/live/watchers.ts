import type { DomainEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import type { FeedItem } from './feed-item.ts';

/** An event that the read model has applied. */
export interface FeedEvent {
  readonly event: DomainEvent;
  /** The user whose stream contains it, or the staff member who changed an announcement. */
  readonly user: UserId;
  readonly position: Position;
}

/** The open subscriptions of one feature. While there are any, it receives the live feed's events, at least once each. A new event type must list `subscriptions` under `affects`. */
export interface Watchers {
  onEvents(events: readonly FeedEvent[]): Promise<void>;
}

/** Lets a feature serve subscriptions from the gateway's single subscription to the log. */
export interface LiveUpdates {
  /**
   * Opens a subscription that starts now. `join` registers the stream with `watchers`, and returns the function that unregisters it.
   * `field` labels the subscription in metrics. `load` completes the items that were queued without their fields, just before they are sent.
   */
  watch(
    field: string,
    watchers: Watchers,
    join: (stream: LiveStream<FeedItem>, position: Position) => () => void,
    load?: (items: readonly FeedItem[]) => Promise<void>,
  ): Promise<LiveStream<FeedItem>>;
}
