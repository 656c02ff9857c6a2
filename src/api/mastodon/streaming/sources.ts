import type { Position } from '../../../events/position.ts';
import { createNetworkContext } from '../../context.ts';
import type { LiveStream, LiveItem } from '../../../gateway/live/live-stream.ts';
import { waitForPosition } from '../../../network/model/read-your-writes.ts';
import type { Context } from '../../../network/model/context.ts';
import { toNotification } from '../entities/notification.ts';
import { toStatus } from '../entities/status.ts';
import { PostItem } from '../../../network/feeds/timelines/subscriptions/post-item.ts';
import type { FeedItem } from '../../../network/model/live/feed-item.ts';
import { Removal } from '../../../network/feeds/timelines/subscriptions/items.ts';
import { toStreamedStatus } from './new-status.ts';
import { watchPostChanges } from '../../../network/content/edits/service/read.ts';
import { commonKinds } from '../../../network/feeds/notifications/notification.ts';
import { watchNotifications } from '../../../network/feeds/notifications/service.ts';
import { watchFilterChanges } from '../../../network/graph/filters/service/watch.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';

// Translates subscription items into Mastodon's streaming events. The use cases decide who receives them.

/** One stream of one client. */
export interface Listener {
  readonly context: Context;
  /** Aborting it ends all of the stream's sources. */
  readonly signal: AbortSignal;
  /** See `Sink.whenWritable`. */
  whenWritable(): Promise<void> | undefined;
  /** `payload` is JSON or a bare id. */
  send(event: string, payload: string): void;
  /** A source ended unexpectedly. The client must reconnect and fetch what it missed. */
  fail(): void;
}

/** Events without a payload are skipped. */
type Event = readonly [name: string, payload: object | string | null | undefined];

export function relayPosts<Item extends FeedItem>(
  listener: Listener,
  field: string,
  stream: LiveStream<Item>,
  isWanted: (post: PostRow) => boolean = () => true,
): void {
  relay(listener, field, stream, async (item, context) => {
    if (item instanceof Removal) return item.entry.isSecret ? [] : [['delete', context.services.numericIds.format(item.entry.position)]];
    const post = item instanceof PostItem && item.entry?.row;
    return post && isWanted(post) ? [['update', await toStreamedStatus(post, context)]] : [];
  });
}

export async function relayEdits(listener: Listener): Promise<void> {
  const stream = await watchPostChanges(listener.context);
  relay(listener, 'postChanges', stream, async ({ postChanges: post }, context) => [
    ['status.update', post && (await toStatus(post, context))],
  ]);
}

export function relayNotifications(listener: Listener): void {
  const stream = watchNotifications(listener.context, { kinds: commonKinds });
  relay(listener, 'notifications', stream, async ({ notifications: edge }, context) => [
    ['notification', edge && (await toNotification(edge.node, context))],
  ]);
}

/** Apps reload their filters on this event, so it waits until the read model has the change. */
export function relayFilterChanges(listener: Listener): void {
  const { context, signal } = listener;
  async function announce(position: Position): Promise<void> {
    await waitForPosition(context.services, ['network'], position);
    await listener.whenWritable();
    // The event has no data, but clients may parse the payload of every event.
    if (!signal.aborted) listener.send('filters_changed', '{}');
  }
  watchFilterChanges(context, signal, (position) => void announce(position).catch(() => listener.fail()));
}

/** `field` is the equivalent GraphQL subscription field, used as a metric label. */
export function relay<Item extends LiveItem>(
  listener: Listener,
  field: string,
  stream: LiveStream<Item>,
  toEvents: (item: Item, context: Context) => Promise<Event[]>,
): void {
  const { signal } = listener;
  const { services, session, clientInfo } = listener.context;
  if (signal.aborted) return stream.end();
  signal.addEventListener('abort', () => stream.end());
  stream.attach({
    whenWritable: () => listener.whenWritable(),
    async deliver(item, isWanted) {
      // Use a new context for each item, because loaders cache what they read.
      for (const [name, payload] of await toEvents(item, createNetworkContext(services, session, clientInfo))) {
        if (!payload || !isWanted()) continue;
        listener.send(name, typeof payload === 'string' ? payload : JSON.stringify(payload));
        services.pushCounts.add(field);
      }
    },
    ended(error) {
      if (error && services.maskError(error).extensions?.['code'] === 'CONSUMER_TOO_SLOW') services.metrics.slowSubscribers.inc();
      if (!signal.aborted) listener.fail();
    },
  });
}
